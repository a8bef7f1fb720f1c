/**
 * Decides what a reconcile writes, without a client, a clock or a source of randomness of its own.
 * {@code AgentAction} lists every write, and {@code AgentDecision} chooses and orders them.
 *
 * <p>The subpackages hold the rules. Each may use those after it: {@code status}, {@code traffic},
 * {@code plan}, {@code build}, {@code database}, {@code data}, {@code git}, {@code diagnosis},
 * {@code workload}, {@code release}, {@code domain} and {@code observed}.
 */
package network.mandala.operator.agent.decide;
