/** A peer's health and metrics, over HTTP. */
package network.mandala.cli.peer.monitor;
