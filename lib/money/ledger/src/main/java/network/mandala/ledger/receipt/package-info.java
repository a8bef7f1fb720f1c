/** The ledger stores the receipts of each project. */
package network.mandala.ledger.receipt;
