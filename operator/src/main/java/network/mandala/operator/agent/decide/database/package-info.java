/** Decides the objects, the tasks and the status of databases from {@code ObservedDatabases}. */
package network.mandala.operator.agent.decide.database;
