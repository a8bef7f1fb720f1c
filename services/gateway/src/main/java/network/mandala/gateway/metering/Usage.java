package network.mandala.gateway.metering;

/**
 * The usage of a call.
 *
 * @param wallMillis measured by the gateway
 * @param complete false if the client disconnected early
 */
public record Usage(
    long inputTokens,
    long outputTokens,
    long bytesIn,
    long bytesOut,
    long wallMillis,
    boolean complete) {}
