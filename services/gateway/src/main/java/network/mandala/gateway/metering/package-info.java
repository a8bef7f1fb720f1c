/** Usage records, prices and charges in the ledger. */
package network.mandala.gateway.metering;
