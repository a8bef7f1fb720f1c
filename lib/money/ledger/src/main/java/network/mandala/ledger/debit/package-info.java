/** Charges usage, once per project, meter item and window. */
package network.mandala.ledger.debit;
