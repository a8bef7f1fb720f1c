package network.mandala.inference.client;

/**
 * What a runner expects of a call.
 *
 * @param latencyMillis until the whole response
 */
public record Estimate(long latencyMillis) {}
