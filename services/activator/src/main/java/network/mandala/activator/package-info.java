/**
 * The proxy in front of agents that scale to zero. It holds requests until a pod is ready and
 * reports activity; the operator starts and stops the pods. It also routes to spores, on a separate
 * port.
 */
package network.mandala.activator;
