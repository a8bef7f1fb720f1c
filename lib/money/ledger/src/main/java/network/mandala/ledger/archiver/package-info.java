/** Moves old rows into archives, after checking them. */
package network.mandala.ledger.archiver;
