/** The command line as a peer of the open network: joining it, buying work, finding a provider. */
package network.mandala.cli.network;
