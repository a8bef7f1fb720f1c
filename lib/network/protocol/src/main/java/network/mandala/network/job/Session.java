package network.mandala.network.job;

/**
 * A job that is receipted window by window. Numbers are 0 if the offer leaves them open.
 *
 * @param paymentMode {@code stream}, {@code per_window} or {@code postpaid}; null if left open
 * @param heartbeatIntervalSeconds how often the payer asks about the job; after three missed
 *     intervals the job is canceled
 */
public record Session(
    String sessionId,
    int maxTokensPerWindow,
    int windowSeconds,
    String paymentMode,
    int heartbeatIntervalSeconds) {}
