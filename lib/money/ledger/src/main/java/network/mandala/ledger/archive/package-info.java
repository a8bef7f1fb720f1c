/** How old rows are stored and read: compressed archives, their checkpoints and daily totals. */
package network.mandala.ledger.archive;
