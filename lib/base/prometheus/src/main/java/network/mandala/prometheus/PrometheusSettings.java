package network.mandala.prometheus;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;

/**
 * Connection settings and response limits.
 *
 * @param url without {@code /api/v1/query}
 * @param caFile PEM; null for the JDK's trust store
 * @param tokenFile read for each query, because it may be rotated; null for no token
 * @param tenant empty to send no tenant header
 */
public record PrometheusSettings(
    URI url,
    Path caFile,
    Path tokenFile,
    String tenantHeader,
    String tenant,
    Duration timeout,
    long maxAnswerBytes) {}
