/**
 * A peer's settings: default, then file, then environment, then option. {@code Setting} lists them.
 */
package network.mandala.peer.config;
