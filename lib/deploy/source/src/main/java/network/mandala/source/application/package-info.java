/**
 * The plan of a whole application: its services, databases, volumes and variables, read from
 * Compose and from the files of other hosts.
 */
package network.mandala.source.application;
