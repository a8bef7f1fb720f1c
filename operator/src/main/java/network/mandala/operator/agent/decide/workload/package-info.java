/**
 * Builds the objects that run and expose an agent. Builders take values, never live state: the same
 * input gives the same bytes.
 */
package network.mandala.operator.agent.decide.workload;
