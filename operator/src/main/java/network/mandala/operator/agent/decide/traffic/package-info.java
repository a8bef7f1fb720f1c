/** Decides the routes, the access and their conditions from {@code ObservedTraffic}. */
package network.mandala.operator.agent.decide.traffic;
