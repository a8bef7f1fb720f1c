/** Finds and ranks the Nostr relays of the fed-ai network. */
package network.mandala.inference.relay;
