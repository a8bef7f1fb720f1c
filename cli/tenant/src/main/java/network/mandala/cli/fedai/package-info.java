/** The command line of the fed-ai network, which is also called fedai and fed-ai. */
package network.mandala.cli.fedai;
