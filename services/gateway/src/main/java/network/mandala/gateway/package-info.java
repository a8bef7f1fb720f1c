/**
 * The data plane for inference. It authenticates calls, reserves funds, forwards the calls to
 * Runners and charges for them. It runs no models and writes nothing to the cluster.
 */
package network.mandala.gateway;
