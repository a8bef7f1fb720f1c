/** Copies all tables of the ledger to a stream, and back. */
package network.mandala.ledger.backup;
