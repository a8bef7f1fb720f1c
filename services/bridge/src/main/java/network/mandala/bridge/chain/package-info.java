/**
 * Parses and verifies transactions and their proofs (BRC-62, BRC-74, BRC-95, BRC-96). Also holds
 * the clients for block headers and broadcasting.
 */
package network.mandala.bridge.chain;
