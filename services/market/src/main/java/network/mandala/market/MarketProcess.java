package network.mandala.market;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletionException;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.market.capacity.ClusterCapacity;
import network.mandala.market.job.ClusterExecutor;
import network.mandala.market.job.ClusterSync;
import network.mandala.network.LocalPeer;
import network.mandala.network.Timeouts;
import network.mandala.network.directory.Directory;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.worker.Worker;
import network.mandala.network.worker.WorkerSettings;
import network.mandala.p2p.Host;
import network.mandala.p2p.HostSettings;
import network.mandala.p2p.P2pProcess;
import network.mandala.p2p.PeerId;
import network.mandala.runtime.HealthServer;
import network.mandala.runtime.PeriodicTasks;
import network.mandala.runtime.Running;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Everything that runs in one process, wired: from the cluster to the network. */
final class MarketProcess implements Running {
  private static final Logger log = LoggerFactory.getLogger(MarketProcess.class);
  private static final Duration OFFERING_INTERVAL = Duration.ofSeconds(10);
  private static final Duration CAPACITY_INTERVAL = Duration.ofMinutes(1);
  private static final Duration PROMPT_INTERVAL = Duration.ofMinutes(1);

  private final MarketConfig config;
  private final KubernetesClient client;
  private final Clock clock;
  private final Runnable onHostFailure;
  private final String seed;
  private final Ed25519PrivateKey key;
  private final PrometheusMeterRegistry registry =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final PeriodicTasks tasks =
      new PeriodicTasks(KubernetesClientException.class::isInstance);
  private final ClusterExecutor executor;
  private final ClusterSync sync;
  private final ClusterCapacity capacity;
  private final Offering offering;
  private final HealthServer health;
  private volatile Joined joined;
  private volatile boolean isClosed;

  private record Joined(Host host, Directory directory, Worker worker, Path keyFile) {}

  /**
   * Wires the process, and starts its watches and its health server.
   *
   * @param onHostFailure called if {@code p2p} ends by itself
   * @throws IOException if the port is in use or the key cannot be read
   */
  MarketProcess(MarketConfig config, KubernetesClient client, Clock clock, Runnable onHostFailure)
      throws IOException {
    this.config = config;
    this.client = client;
    this.clock = clock;
    this.onHostFailure = onHostFailure;
    seed = Files.readString(config.keyFile()).strip();
    if (!seed.matches("\\p{XDigit}{64}")) {
      throw new IOException("keyFile: %s must hold 64 hex digits".formatted(config.keyFile()));
    }
    key = Ed25519PrivateKey.parse(seed);
    new JvmMemoryMetrics().bindTo(registry);
    health =
        new HealthServer(
            config.healthPort(),
            registry,
            Optional::empty,
            this::notReady,
            Map.of("/network", this::listing));
    capacity = new ClusterCapacity(client);
    offering = new Offering(config.provider(), capacity::free);
    var shared = config.sharedProjects();
    executor = new ClusterExecutor(client, config.policy(), shared, key, registry, clock);
    sync = new ClusterSync(client, config.policy().projects(), shared, executor, clock);
  }

  /** Joins the network only when it knows its earlier jobs: their payers will ask for them. */
  @Override
  public void start() {
    tasks.every(Duration.ZERO, OFFERING_INTERVAL, "offering", offering::refresh);
    if (sync.awaitFirstUpdate()) {
      if (config.provider().announcesCapacity()) {
        tasks.every(Duration.ZERO, CAPACITY_INTERVAL, "capacity", capacity::refresh);
      }
      tasks.every(Duration.ZERO, PROMPT_INTERVAL, "prompts", executor::collectPrompts);
      try {
        join();
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  private synchronized void join() throws IOException {
    if (isClosed) {
      return;
    }
    var keyFile = writeKeyFile();
    var host = P2pProcess.start(hostSettings(keyFile));
    var peer = LocalPeer.join(host, key, clock);
    var worker =
        Worker.start(
            peer,
            executor,
            new WorkerSettings(
                config.provider().name(),
                config.provider().version(),
                Timeouts.STANDARD,
                () -> Optional.of(offering.of(executor.supply())),
                this::record));
    NetworkMetrics.register(peer, worker, registry);
    joined = new Joined(host, peer.directory(), worker, keyFile);
    Thread.ofVirtual().name("p2p").start(() -> awaitEnd(host));
    log.info("Joined the network as {} at {}", host.id(), host.addresses());
  }

  private void awaitEnd(Host host) {
    try {
      host.ended().join();
    } catch (CompletionException e) {
      if (!isClosed) {
        log.error("p2p has ended, so the market ends too: {}", e.getCause().getMessage());
        onHostFailure.run();
      }
    }
  }

  /** {@code p2p} reads the network's JSON form. Only this user can read a temporary file. */
  private Path writeKeyFile() throws IOException {
    var json = Json.object().put("public_key", key.publicKey().hex()).put("secret_key", seed);
    return Files.writeString(Files.createTempFile("market-key", ".json"), json.toString());
  }

  private HostSettings hostSettings(Path keyFile) {
    var peering = config.peering();
    var usual =
        HostSettings.of(
            peering.program(), keyFile, peering.listenAddresses(), peering.bootstrapPeers());
    return new HostSettings(
        usual.program(),
        usual.keyFile(),
        usual.listen(),
        peering.announceAddresses(),
        usual.bootstrap(),
        usual.mdns(),
        usual.acceptsInbound(),
        peering.maxPeers(),
        usual.dialTimeout(),
        usual.heartbeatInterval());
  }

  /** The log is the only place where an acknowledgment outlasts its job. */
  private void record(Acknowledgment acknowledgment) {
    log.info("{} acknowledged a receipt: {}", acknowledgment.author(), acknowledgment.json());
    registry.counter("mandala.market.acknowledgments").increment();
  }

  int healthPort() {
    return health.port();
  }

  private String listing() {
    var now = joined;
    return Json.text(
        Listing.of(
            PeerId.of(key.publicKey()),
            config.peering(),
            now == null ? List.of() : now.directory().providers(),
            now == null ? Map.of() : now.directory().sightings().snapshot()));
  }

  private Optional<String> notReady() {
    if (isClosed) {
      return Optional.of("shutting down");
    }
    return joined == null ? Optional.of("waiting for the API server") : Optional.empty();
  }

  /** Jobs go on in the cluster, and the next process publishes their receipts. */
  @Override
  public synchronized void close() {
    if (isClosed) {
      return;
    }
    isClosed = true;
    if (joined != null) {
      joined.worker().close();
      joined.host().close();
      joined.keyFile().toFile().delete();
    }
    tasks.cancel();
    sync.close();
    offering.close();
    client.close();
    health.close();
  }
}
