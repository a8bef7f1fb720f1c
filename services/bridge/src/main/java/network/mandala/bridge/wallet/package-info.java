/**
 * The installation's wallets. Confirmed deposits become spendable, and funds above a threshold are
 * swept to the provider. A transaction is stored before it is broadcast, and never replaced while
 * it may still be mined.
 */
package network.mandala.bridge.wallet;
