/** The commands about paid calls of agents. */
package network.mandala.cli.call;
