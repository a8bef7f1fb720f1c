/** Watches the Runners, and the Projects that pay with their jobs. */
package network.mandala.market.cluster;
