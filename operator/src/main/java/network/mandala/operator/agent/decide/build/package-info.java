/** Decides the next step of a build, and its status, from {@code ObservedBuilds}. */
package network.mandala.operator.agent.decide.build;
