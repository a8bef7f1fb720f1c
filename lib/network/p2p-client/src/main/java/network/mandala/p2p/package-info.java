/** A libp2p host, run by the program {@code p2p}. It carries bytes and knows nothing of jobs. */
package network.mandala.p2p;
