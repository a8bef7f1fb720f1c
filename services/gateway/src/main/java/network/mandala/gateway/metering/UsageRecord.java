package network.mandala.gateway.metering;

import java.time.Instant;

/** The usage record of one call. */
public record UsageRecord(
    byte[] callId,
    String nodeId,
    String requestId,
    String model,
    String keyId,
    Payer payer,
    Usage usage,
    long millisatoshis,
    Instant at) {}
