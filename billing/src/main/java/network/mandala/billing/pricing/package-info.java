/** Turns the configured prices and an exchange rate into the price lists of the ledger. */
package network.mandala.billing.pricing;
