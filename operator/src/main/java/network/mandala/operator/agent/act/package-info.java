/**
 * Writes to the cluster, the ledger and the registry. {@code AgentEffects} carries out the actions
 * of a decision. {@code ClaimSweep} and {@code ModelKeys} also delete what has expired, beside the
 * reconciles.
 */
package network.mandala.operator.agent.act;
