/** How fast gossip spreads and is validated, on the real {@code p2p}. */
package network.mandala.benchmarks.gossip;
