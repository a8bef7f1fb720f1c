/** The provider's admin API, authenticated with a Nostr key (NIP-98). */
package network.mandala.gateway.admin;
