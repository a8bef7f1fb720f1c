/** Replay protection for signed requests to the bridge and gateway. */
package network.mandala.ledger.replay;
