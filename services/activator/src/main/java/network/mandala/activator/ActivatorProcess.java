package network.mandala.activator;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.Executors;
import network.mandala.activator.access.AccessProxy;
import network.mandala.activator.edge.Edge;
import network.mandala.proxy.ProxyServer;
import network.mandala.runtime.ConnectionShares;
import network.mandala.runtime.HealthServer;
import network.mandala.runtime.Running;
import network.mandala.runtime.telemetry.OtlpExport;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Wires the proxy for sleeping agents, the access proxy and, if it is enabled, the edge for spores.
 *
 * <p>Each has its own event loop, so that a flood of one does not delay the others. They share a
 * process, because another JVM would not fit a small server.
 */
final class ActivatorProcess implements Running {
  private static final Logger log = LoggerFactory.getLogger(ActivatorProcess.class);
  private static final Duration CALLERS_TIMEOUT = Duration.ofSeconds(30);

  private final Settings settings;
  private final OtlpExport export;
  private final KubernetesClient client;
  private final PrometheusMeterRegistry metrics =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final SleepingAgentCache agents;
  private final Activity activity;
  private final HealthServer health;
  private volatile ProxyServer listener;
  private volatile AccessProxy access;
  private volatile Edge edge;

  ActivatorProcess(Settings settings, OtlpExport export, KubernetesClient client)
      throws IOException {
    this.settings = settings;
    this.export = export;
    this.client = client;
    agents = new SleepingAgentCache(client, Clock.systemUTC());
    activity = new Activity(agents, Clock.systemUTC());
    health = new HealthServer(settings.healthPort(), metrics, Optional::empty, this::notReady);
  }

  @Override
  public void start() {
    try {
      agents.start(CALLERS_TIMEOUT);
      var queue = new ColdStartQueue(agents, settings.longestHold(), settings.mostHeld());
      metrics.gauge("mandala.activator.held", queue, ColdStartQueue::total);
      listener = new ProxyServer(settings.mostConnections(), settings.toDrain(), Clock.systemUTC());
      metrics.gauge("mandala.activator.connections", listener, ProxyServer::openRequests);
      var shares = new ConnectionShares(settings.mostConnections());
      var exchange =
          new Exchange(agents::find, activity, queue, metrics, shares, listener.origins());
      int port = listener.listen(new InetSocketAddress(settings.port()), exchange);
      var internalCalls = new InternalCalls(agents, settings.longestHold());
      var protectedAgents =
          new ProtectedAgents(agents::find, internalCalls::resolve, activity, queue);
      access =
          new AccessProxy(
              settings.access(),
              protectedAgents,
              new ConfigMapPayments(client),
              metrics,
              Clock.systemUTC());
      log.info(
          "Serving protected agents on port {}, calls within projects on {}",
          access.port(),
          access.internalPort());
      if (settings.hasEdge()) {
        edge = Edge.open(client, settings.edge(), metrics, export);
        log.info("Serving spores on port {}", edge.port());
      }
      log.info("Listening on port {}, health on {}", port, health.port());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private Optional<String> notReady() {
    boolean edgeReady = !settings.hasEdge() || (edge != null && edge.isReady());
    return listener != null && access != null && agents.isSynced() && edgeReady
        ? Optional.empty()
        : Optional.of("waiting for caches to sync");
  }

  @Override
  public void close() {
    // All drain at once, so shutdown takes one drain period.
    try (var draining = Executors.newVirtualThreadPerTaskExecutor()) {
      if (edge != null) {
        draining.execute(edge::close);
      }
      if (access != null) {
        draining.execute(access::close);
      }
      if (listener != null) {
        draining.execute(listener::close);
      }
    }
    export.close();
    activity.close();
    agents.close();
    health.close();
    client.close();
  }
}
