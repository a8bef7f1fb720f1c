/** Jobs from the network, and the interface of what runs them. */
package network.mandala.network.job;
