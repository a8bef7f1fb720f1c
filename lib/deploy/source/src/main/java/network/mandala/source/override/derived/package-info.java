/**
 * Derives databases, builds, volumes, ports and addresses from the services as they are after the
 * options and the plan file. Most guesses about a whole application are made here.
 */
package network.mandala.source.override.derived;
