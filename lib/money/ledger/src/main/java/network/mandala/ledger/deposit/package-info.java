/** Deposit addresses and payment checks, as processes other than the bridge see them. */
package network.mandala.ledger.deposit;
