/** Publishes signed messages, and decides which of the received ones are passed on. */
package network.mandala.network.gossip;
