package network.mandala.gateway.charging;

/**
 * A call's identity and the bounds of its usage.
 *
 * @param id globally unique
 * @param requestId as the client knows it
 * @param inputTokens an estimate
 */
public record CostLimits(
    byte[] id,
    String requestId,
    String keyId,
    int promptBytes,
    long inputTokens,
    long maxInputTokens,
    long maxOutputTokens) {}
