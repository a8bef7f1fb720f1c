/**
 * Stateless sessions: the handshake's nonce carries the signed session, so any replica can verify
 * it. Only the replay cache is stored.
 */
package network.mandala.bridge.session;
