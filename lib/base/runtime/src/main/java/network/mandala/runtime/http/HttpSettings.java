package network.mandala.runtime.http;

import java.time.Duration;
import java.util.List;

/**
 * Where a server listens, and its limits.
 *
 * @param port 0 picks a free port
 * @param mostBodyBytes limit for a body that is held in memory
 * @param readTimeout longest silence while a body is read
 * @param headerTime limit for the request line and headers
 * @param bodyTime limit for a body that is held in memory
 * @param idleTimeout must exceed that of proxies and clients (Traefik 90s, nginx 60s), or they send
 *     requests into closed connections
 * @param trustedProxies CIDR blocks whose X-Forwarded-For is trusted
 * @param forBrowsers allow any origin (CORS), and queries that browsers send but RFC 3986 forbids
 * @param drain the time without requests that shutdown waits for; see {@link Drain}
 * @param grace how long accepted requests may then take
 */
public record HttpSettings(
    String host,
    int port,
    int mostHeaderBytes,
    int mostBodyBytes,
    int mostConnections,
    Duration readTimeout,
    Duration headerTime,
    Duration bodyTime,
    Duration idleTimeout,
    List<String> trustedProxies,
    boolean forBrowsers,
    Duration drain,
    Duration grace) {

  /** Defaults for a server with small, quick requests. */
  public static HttpSettings standard(String host, int port) {
    return of(
        host, port, 1 << 20, 1024, Duration.ofMinutes(3), Duration.ZERO, Duration.ofSeconds(1));
  }

  /** With the default limits on headers and slow clients. */
  public static HttpSettings of(
      String host,
      int port,
      int mostBodyBytes,
      int mostConnections,
      Duration idleTimeout,
      Duration drain,
      Duration grace) {
    return new HttpSettings(
        host,
        port,
        64 << 10,
        mostBodyBytes,
        mostConnections,
        Duration.ofSeconds(20),
        Duration.ofSeconds(10),
        Duration.ofSeconds(60),
        idleTimeout,
        List.of(),
        false,
        drain,
        grace);
  }
}
