/** The cluster's Runners as pools: access, ready pods and queues. */
package network.mandala.gateway.cluster;
