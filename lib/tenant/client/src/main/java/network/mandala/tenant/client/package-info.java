/** The tenants' operations over a bridge's /v2. It decides nothing. */
package network.mandala.tenant.client;
