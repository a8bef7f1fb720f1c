/**
 * Reads the state of agents from caches, the API server, the registry and the ledger, and turns
 * their changes into reconciles. {@code AgentObserver} makes the snapshot from which everything is
 * decided.
 */
package network.mandala.operator.agent.observe;
