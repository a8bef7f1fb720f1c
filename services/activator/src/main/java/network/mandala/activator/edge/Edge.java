package network.mandala.activator.edge;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.function.UnaryOperator;
import network.mandala.proxy.Endpoint;
import network.mandala.proxy.ProxyServer;
import network.mandala.runtime.ConnectionShares;
import network.mandala.runtime.telemetry.OtlpExport;

/**
 * Listens for requests to spores, and passes them on.
 *
 * <p>The ingress controller cannot do this, because each one strips prefixes in its own way, and
 * none gives Mycelium's headers, errors and counters.
 */
public final class Edge implements AutoCloseable {

  private final Routes routes;
  private final ProxyServer listener;
  private final int port;

  /**
   * @param port 0: any free one, see {@link #port}
   * @param mostConnections requests that are served at a time
   * @param toDrain how long they may take to end when this is closed
   * @param longestAnswer how long a spore may take to begin its answer
   */
  public record Settings(int port, int mostConnections, Duration toDrain, Duration longestAnswer) {}

  private Edge(Routes routes, ProxyServer listener, int port) {
    this.port = port;
    this.routes = routes;
    this.listener = listener;
  }

  /** Starts listening once the caches have synced. */
  public static Edge open(
      KubernetesClient client, Settings settings, MeterRegistry registry, OtlpExport export)
      throws IOException, InterruptedException {
    return open(client, settings, registry, export, UnaryOperator.identity());
  }

  static Edge open(
      KubernetesClient client,
      Settings settings,
      MeterRegistry registry,
      OtlpExport export,
      UnaryOperator<Endpoint> addresses)
      throws IOException, InterruptedException {
    var metrics = new EdgeMetrics(registry);
    var routes = new Routes(client, metrics::forget);
    try {
      routes.start();
      var server =
          new ProxyServer(settings.mostConnections(), settings.toDrain(), Clock.systemUTC());
      registry.gauge("mandala.edge.connections", server, ProxyServer::openRequests);
      var exchange =
          new EdgeExchange(
              routes::find,
              server.origins(),
              addresses,
              metrics,
              new EdgeTelemetry(export),
              settings.longestAnswer(),
              Clock.systemUTC(),
              new ConnectionShares(settings.mostConnections()));
      int port = server.listen(new InetSocketAddress(settings.port()), exchange::serve);
      return new Edge(routes, server, port);
    } catch (IOException | InterruptedException | RuntimeException e) {
      routes.close();
      throw e;
    }
  }

  public int port() {
    return port;
  }

  /** Whether all spores are known. */
  public boolean isReady() {
    return routes.isSynced();
  }

  @Override
  public void close() {
    listener.close();
    routes.close();
  }
}
