/** The commands about removed volumes and databases. */
package network.mandala.cli.data;
