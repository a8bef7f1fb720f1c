/** The CPU, memory and GPUs that the cluster's nodes have left for agents. */
package network.mandala.market.capacity;
