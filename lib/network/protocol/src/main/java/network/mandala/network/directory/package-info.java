/** What a peer remembers of others: their state, their offerings and their reputation. */
package network.mandala.network.directory;
