/** Judges the volumes of an agent, and the Jobs that work on its data. */
package network.mandala.operator.agent.decide.data;
