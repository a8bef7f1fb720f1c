/** Connects the tenants' service to the bridge's ledger, tokens and older routes. */
package network.mandala.bridge.tenant;
