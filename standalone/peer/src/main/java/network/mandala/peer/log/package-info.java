/** A peer's log lines, as text or JSON. Other commands do not log. */
package network.mandala.peer.log;
