/** Consistency checks of the ledger. */
package network.mandala.ledger.audit;
