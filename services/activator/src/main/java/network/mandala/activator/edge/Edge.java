package network.mandala.activator.edge;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.util.concurrent.TimeoutException;
import network.mandala.proxy.ConnectionListener;
import network.mandala.proxy.ConnectionShares;
import network.mandala.proxy.Endpoint;
import network.mandala.runtime.telemetry.OtlpExport;

/** Listens for requests to spores, and passes them on. */
public final class Edge implements AutoCloseable {

  private final Routes routes;
  private final ConnectionListener listener;

  /**
   * @param port 0: any free one, see {@link #port}
   * @param mostConnections requests that are served at a time
   * @param toDrain how long they may take to end when this is closed
   * @param longestAnswer how long a spore may take to begin its answer
   */
  public record Settings(int port, int mostConnections, Duration toDrain, Duration longestAnswer) {}

  private Edge(Routes routes, ConnectionListener listener) {
    this.routes = routes;
    this.listener = listener;
  }

  /**
   * Starts listening once the caches have synced.
   *
   * @param syncTimeout how long that may take
   */
  public static Edge open(
      KubernetesClient client,
      Settings settings,
      MeterRegistry registry,
      OtlpExport export,
      Duration syncTimeout)
      throws IOException, InterruptedException, TimeoutException {
    return open(client, settings, registry, export, syncTimeout, Endpoint::connect);
  }

  static Edge open(
      KubernetesClient client,
      Settings settings,
      MeterRegistry registry,
      OtlpExport export,
      Duration syncTimeout,
      Connector connector)
      throws IOException, InterruptedException, TimeoutException {
    var metrics = new EdgeMetrics(registry);
    var routes = new Routes(client, metrics::forget);
    try {
      routes.start(syncTimeout);
      var exchange =
          new EdgeExchange(
              routes::find,
              connector,
              metrics,
              new EdgeTelemetry(export),
              settings.longestAnswer(),
              Clock.systemUTC(),
              new ConnectionShares(settings.mostConnections()));
      return new Edge(
          routes,
          new ConnectionListener(
              settings.port(),
              settings.mostConnections(),
              settings.toDrain(),
              exchange::serve,
              "mandala.edge.connections",
              registry));
    } catch (IOException | InterruptedException | TimeoutException | RuntimeException e) {
      routes.close();
      throw e;
    }
  }

  public int port() {
    return listener.port();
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
