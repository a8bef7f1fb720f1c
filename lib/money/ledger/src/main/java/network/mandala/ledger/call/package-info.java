/** Paid calls of agents: their holds, earnings and signed receipts. */
package network.mandala.ledger.call;
