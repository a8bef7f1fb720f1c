/**
 * Agents that follow a Git repository: a Job plans each commit, and the plan is written into the
 * spec as a push would write it.
 */
package network.mandala.operator.agent.decide.git;
