/** A peer's health and metrics, over HTTP. */
package network.mandala.peer.monitor;
