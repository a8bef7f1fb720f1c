package network.mandala.gateway.infer;

import java.time.Duration;

/**
 * Limits of the signed API.
 *
 * @param tokens output tokens per call
 * @param concurrency concurrent calls per replica
 * @param load is added to the reported load
 * @param rate calls per key and window; 0 for no limit
 */
public record Limits(
    int promptBytes, int tokens, int concurrency, int load, int rate, Duration rateWindow) {}
