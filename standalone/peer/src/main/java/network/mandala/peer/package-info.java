/**
 * The command {@code mandala node}: a peer of the open network in one process, without Kubernetes.
 * Start at {@code RunningPeer}.
 */
package network.mandala.peer;
