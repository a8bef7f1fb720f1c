/** The input of one reconciliation: the Agent, its live children, its project and the settings. */
package network.mandala.operator.agent.decide.observed;
