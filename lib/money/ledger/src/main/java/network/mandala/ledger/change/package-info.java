/** The audit log of API calls. */
package network.mandala.ledger.change;
