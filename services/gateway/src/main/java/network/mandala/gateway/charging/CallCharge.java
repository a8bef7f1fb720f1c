package network.mandala.gateway.charging;

import network.mandala.gateway.metering.Usage;

/** The usage and cost of a call, as recorded in the ledger. */
public record CallCharge(Usage usage, long millisatoshis) {}
