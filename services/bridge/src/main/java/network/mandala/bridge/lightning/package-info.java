/** Top-ups over Lightning: invoices of the provider's LND, each credited once. */
package network.mandala.bridge.lightning;
