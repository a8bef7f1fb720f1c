/** The market: the cluster as a peer of the open network, which sells its shared Runners. */
package network.mandala.market;
