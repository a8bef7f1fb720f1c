/** The installation's wallets, which the bridge operates: their state, and requests to pay out. */
package network.mandala.ledger.wallet;
