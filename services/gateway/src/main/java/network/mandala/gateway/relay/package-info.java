/** Discovers Nostr relays and publishes the gateway's capabilities to them. */
package network.mandala.gateway.relay;
