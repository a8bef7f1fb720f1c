package network.mandala.gateway.payment;

/**
 * A payment that may be spent on a call.
 *
 * @param id 32 bytes, the same whichever receipt claims it
 */
record Settlement(byte[] id, long btcSatoshis) {}
