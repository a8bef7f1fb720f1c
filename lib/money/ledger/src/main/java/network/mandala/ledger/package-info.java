/**
 * The money of all projects: accounts, an append-only double-entry journal, prices, charged usage
 * and signed receipts, in MySQL. Start at {@link network.mandala.ledger.Ledger}.
 */
package network.mandala.ledger;
