/** What the older gossip network signs about jobs. */
package network.mandala.identity.job;
