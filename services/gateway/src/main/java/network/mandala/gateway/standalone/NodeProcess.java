package network.mandala.gateway.standalone;

import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.nio.file.FileSystemException;
import java.time.Clock;
import network.mandala.gateway.Gateway;
import network.mandala.gateway.telemetry.Tracing;
import network.mandala.runtime.Running;
import network.mandala.runtime.http.HttpSettings;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A gateway with its state in a folder. */
final class NodeProcess implements Running {
  private static final Logger log = LoggerFactory.getLogger(NodeProcess.class);

  private final NodeSettings settings;
  private final Tracing tracing;
  private final Clock clock;
  private final FolderStorage storage;
  private Gateway gateway;

  /**
   * @throws IOException naming the variable, if the address or the state folder cannot be used
   */
  NodeProcess(NodeSettings settings, Tracing tracing, Clock clock) throws IOException {
    this.settings = settings;
    this.tracing = tracing;
    this.clock = clock;
    Gateway.requireKey(settings.gateway(), settings.key());
    requireFreePort(settings.http());
    try {
      storage = new FolderStorage(settings.stateFolder(), settings.access(), settings.rates());
    } catch (IOException e) {
      var why =
          e instanceof FileSystemException
              ? "it is not a folder that you can write to"
              : e.getMessage();
      throw new IOException(
          "%s: cannot use %s: %s".formatted(NodeSettings.STATE, settings.stateFolder(), why), e);
    }
  }

  /** The web server would fail with a stack trace, after the first heartbeat. */
  private static void requireFreePort(HttpSettings http) throws IOException {
    try (var socket = new ServerSocket()) {
      socket.bind(new InetSocketAddress(http.host(), http.port()));
    } catch (IOException e) {
      throw new IOException(
          "NODE_PORT, NODE_HOST: cannot listen on port %d of %s: %s"
              .formatted(http.port(), http.host(), e.getMessage()),
          e);
    }
  }

  @Override
  public synchronized void start() {
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new JvmMemoryMetrics().bindTo(registry);
    gateway =
        new Gateway(
            settings.gateway(), settings.http(), settings.key(), storage, registry, tracing, clock);
    log.info(
        "Listening on port {} as {}, with its state in {}",
        gateway.port(),
        settings.key().publicKey().text(),
        settings.stateFolder());
    settings.warnings().forEach(log::warn);
  }

  @Override
  public synchronized void close() {
    if (gateway != null) {
      gateway.close();
    }
    tracing.close();
  }
}
