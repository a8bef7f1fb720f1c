/** Reports on a plan: the Agent's status and conditions. */
package network.mandala.operator.agent.decide.status;
