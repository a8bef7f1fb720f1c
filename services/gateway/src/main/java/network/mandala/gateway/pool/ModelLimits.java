package network.mandala.gateway.pool;

import java.time.Duration;

/**
 * The limits of one call to a model.
 *
 * @param tokens output tokens
 * @param perMinute calls per key; 0 for no limit
 */
public record ModelLimits(
    int requestBytes, int promptBytes, int tokens, Duration timeout, int perMinute) {}
