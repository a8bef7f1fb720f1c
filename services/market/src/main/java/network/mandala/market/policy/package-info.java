/** Which offers the provider takes, at which price and on whose balance. No I/O. */
package network.mandala.market.policy;
