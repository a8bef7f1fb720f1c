/** Decides which release runs, with how many replicas, and what it waits for. */
package network.mandala.operator.agent.decide.plan;
