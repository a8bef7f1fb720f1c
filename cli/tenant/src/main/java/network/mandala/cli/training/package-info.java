/** The run from which the JVM makes the command line's class cache. */
package network.mandala.cli.training;
