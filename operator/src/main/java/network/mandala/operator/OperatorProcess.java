package network.mandala.operator;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.javaoperatorsdk.operator.Operator;
import io.javaoperatorsdk.operator.api.config.ConfigurationServiceOverrider;
import io.javaoperatorsdk.operator.processing.Controller;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.Cache;
import io.javaoperatorsdk.operator.processing.event.source.informer.ManagedInformerEventSource;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.http.HttpClients;
import network.mandala.kubernetes.StoreRecords;
import network.mandala.operator.admission.AdmissionWebhook;
import network.mandala.operator.agent.AgentController;
import network.mandala.operator.canary.Canary;
import network.mandala.operator.capacity.DiskWatch;
import network.mandala.operator.certificate.Certificates;
import network.mandala.operator.certificate.ChallengeEndpoint;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.controller.ControllerContext;
import network.mandala.operator.controller.Lifecycle;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.image.InstallationRegistry;
import network.mandala.operator.job.JobController;
import network.mandala.operator.project.ProjectController;
import network.mandala.operator.reconcile.Background;
import network.mandala.operator.reconcile.Children;
import network.mandala.operator.reconcile.Controllers;
import network.mandala.operator.reconcile.DeletionPause;
import network.mandala.operator.reconcile.EventQueue;
import network.mandala.operator.reconcile.Events;
import network.mandala.operator.reconcile.InstalledCrds;
import network.mandala.operator.reconcile.NetworkWait;
import network.mandala.operator.reconcile.Platform;
import network.mandala.operator.registry.GarbageCollection;
import network.mandala.operator.registry.ProjectDirectory;
import network.mandala.operator.registry.PushRule;
import network.mandala.operator.registry.RegistryCleaner;
import network.mandala.operator.registry.RegistryGrants;
import network.mandala.operator.registry.RegistryQuota;
import network.mandala.operator.registry.RegistrySizes;
import network.mandala.operator.registry.TokenEndpoint;
import network.mandala.operator.registry.TokenKey;
import network.mandala.operator.registry.Usage;
import network.mandala.operator.runner.RunnerController;
import network.mandala.operator.spore.SporeController;
import network.mandala.operator.telemetry.ReconcileMetrics;
import network.mandala.operator.telemetry.StaleResources;
import network.mandala.runtime.HealthServer;
import network.mandala.runtime.Running;
import network.mandala.runtime.http.HttpServer;
import network.mandala.runtime.http.HttpSettings;
import network.mandala.runtime.http.PathRouter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the operator, from its configuration to its controllers. */
public final class OperatorProcess implements Running {

  private static final Logger log = LoggerFactory.getLogger(OperatorProcess.class);
  private static final Duration STOP_TIMEOUT = Duration.ofSeconds(15);
  private static final Duration CACHE_TIMEOUT = Duration.ofMinutes(3);
  private static final Duration API_SERVER_RETRY = Duration.ofSeconds(2);
  private static final Duration CRD_CHECK = Duration.ofMillis(20);
  private static final String WAITING_FOR_CACHES = "waiting for caches to sync";
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  private final OperatorConfig config;
  private final KubernetesClient client;
  private final Clock clock;
  private final PrometheusMeterRegistry metrics =
      new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
  private final Lifecycle lifecycle = new Lifecycle();
  private final HealthServer health;
  private final HttpServer tokens;
  private final Leadership leadership;
  private final LeaseFence fence;
  private final Operator operator;
  private final ControllerSet controllers;
  private final Cache<Agent> agents;
  private final DiskWatch disk;

  private final CountDownLatch closed = new CountDownLatch(1);
  private final InstalledCrds crds;
  private volatile boolean ready;
  private volatile String waitingFor = WAITING_FOR_CACHES;

  /**
   * The process's inputs besides its configuration.
   *
   * @param fence must be an interceptor of the client
   * @param identity name of this replica
   * @param startedAt when the process began, for the time to its first reconcile
   * @param onLostLeadership must end the process at once
   */
  public record Inputs(
      KubernetesClient client,
      LeaseFence fence,
      String identity,
      Clock clock,
      Instant startedAt,
      Runnable onLostLeadership) {}

  /**
   * Wires the process and starts serving health checks.
   *
   * @throws IOException when a port is taken or a file cannot be read
   */
  public static OperatorProcess create(OperatorConfig config, Inputs inputs) throws IOException {
    return new OperatorProcess(config, inputs);
  }

  /**
   * Starts the controllers and returns when their caches have synced. Waits for the API server,
   * because exiting would mean minutes of CrashLoopBackOff.
   *
   * @throws RuntimeException if startup fails; the process is then closed
   */
  @Override
  public void start() {
    try {
      if (!awaitApiServer() || !awaitCrds()) {
        return;
      }
      disk.run();
      controllers.startCaches();
      if (awaitCaches()) {
        leadership.start();
        ready = true;
      }
    } catch (RuntimeException e) {
      close();
      throw e;
    }
  }

  /** Returns false if the process is closed first. */
  private boolean awaitApiServer() {
    while (true) {
      try {
        client.raw("/readyz");
        return true;
      } catch (KubernetesClientException e) {
        log.warn("Waiting for the API server: {}", e.getMessage());
      }
      if (!pause(API_SERVER_RETRY)) {
        return false;
      }
    }
  }

  /**
   * An earlier replica keeps working while this one is not ready. Returns false if closed first.
   */
  private boolean awaitCrds() {
    crds.start();
    while (!crds.hasSynced() || !crds.outdated().isEmpty()) {
      var outdated = crds.hasSynced() ? crds.outdated() : List.<String>of();
      var why = "waiting for this release's CRDs: " + String.join("; ", outdated);
      if (!outdated.isEmpty() && !why.equals(waitingFor)) {
        log.warn("Not starting, {}. Apply files/crds of the chart", why);
        waitingFor = why;
      }
      if (!pause(CRD_CHECK)) {
        crds.close();
        return false;
      }
    }
    waitingFor = WAITING_FOR_CACHES;
    return true;
  }

  /** Returns false if the process is closed first. */
  private boolean awaitCaches() {
    for (var open = controllers.unhealthyCaches();
        !open.isEmpty();
        open = controllers.unhealthyCaches()) {
      log.warn("Waiting for caches to sync: {}", open);
      if (!pause(API_SERVER_RETRY)) {
        return false;
      }
    }
    return true;
  }

  /** Returns false if the process is closed meanwhile. */
  private boolean pause(Duration time) {
    try {
      return !closed.await(time.toMillis(), TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  /** Shutdown undoes these steps in reverse order. */
  private OperatorProcess(OperatorConfig config, Inputs inputs) throws IOException {
    this.config = config;
    client = inputs.client();
    clock = inputs.clock();
    fence = inputs.fence();
    crds = lifecycle.closeOnShutdown(new InstalledCrds(client));
    var stale = new StaleResources(metrics, clock);
    var projects = new ProjectController(stale, Background.THREADS);
    var collection = new GarbageCollection(client, config.registry().namespace(), clock);
    var grants = loadGrants(projects.directory(), collection);
    var canary =
        new Canary(client, metrics, clock, config.canary().interval(), config.canary().deadline());
    var certificates = new Certificates(client, config.acme(), config.ingress().className(), clock);
    var threads =
        new ReconcilerThreads(config.reconcile().threads(), this::findAgent, fence::runWhenOpen);

    var cleaner = createCleaner(grants);
    var tasks = new BackgroundTasks(config, client, clock, metrics, lifecycle, fence, () -> ready);
    var sizes =
        new RegistrySizes(cleaner, repository -> tasks.isSwept(repository, projects), clock);
    disk =
        new DiskWatch(
            client,
            config.registry().namespace(),
            config.diskLimits(),
            sizes::totalBytes,
            metrics,
            clock);
    var quota = new RegistryQuota(sizes, projects::find, config.diskLimits(), disk::room);
    metrics.getPrometheusRegistry().register(quota);

    // Every replica serves.
    health = lifecycle.closeOnShutdown(serveHealth(canary));
    tokens = lifecycle.closeOnShutdown(serveTokensAndChallenges(grants, quota, certificates));

    // Only the leader reconciles. It releases the Lease after everything below has stopped.
    leadership =
        new Leadership(
            config.leaderElection(),
            client,
            inputs.identity(),
            fence,
            clock,
            this::startLeading,
            inputs.onLostLeadership(),
            metrics);
    lifecycle.onShutdown(leadership::release);
    operator = new Operator(overrider -> configure(overrider, threads, inputs.startedAt()));
    controllers = new ControllerSet(operator);
    var context = createContext(inputs.identity(), stale, grants, cleaner);
    projects.register(context, canary, tokens.port());
    var usage = registerWorkloads(context, lifecycle.closeOnShutdown(certificates), threads);
    projects.followAgents(operator);
    agents = Controllers.sourcesOf(operator, Agent.class).getControllerEventSource();
    var registryRecord = tasks.scheduleRegistryRecord(cleaner);
    tasks.scheduleUpkeep(context, canary, usage, registryRecord);
    tasks.scheduleRegistryTasks(cleaner, quota, disk, usage, collection, projects, registryRecord);
    tasks.scheduleBackupMetrics();
    tasks.scheduleProviderTasks();

    // Every replica serves this too. It stops before the caches that it reads.
    if (config.webhook().enabled()) {
      lifecycle.closeOnShutdown(AdmissionWebhook.serve(context, disk::room));
    }
  }

  private Optional<Agent> findAgent(ResourceID id) {
    return agents.get(id);
  }

  private RegistryGrants loadGrants(ProjectDirectory projects, GarbageCollection collection)
      throws IOException {
    var registry = config.registry();
    var key = TokenKey.load(registry.keyFile(), registry.certificateFile());
    return new RegistryGrants(
        key, registry.issuer(), registry.service(), projects, collection::writableUntil, clock);
  }

  private HealthServer serveHealth(Canary canary) throws IOException {
    return new HealthServer(
        config.http().port(),
        metrics,
        canary::livenessFailure,
        () -> ready ? Optional.empty() : Optional.of(waitingFor));
  }

  private HttpServer serveTokensAndChallenges(
      RegistryGrants grants, PushRule pushes, Certificates certificates) throws IOException {
    return HttpServer.start(
        HttpSettings.standard("0.0.0.0", config.http().tokenPort()),
        new PathRouter(
            Map.of(
                TokenEndpoint.PATH,
                new TokenEndpoint(grants, pushes, metrics),
                ChallengeEndpoint.PATH,
                certificates.challenges())));
  }

  private void startLeading() {
    lifecycle.startLeading();
    controllers.startReconciling();
  }

  private void configure(
      ConfigurationServiceOverrider overrider, ReconcilerThreads threads, Instant startedAt) {
    Runnable logStartupTime =
        () -> log.info("first reconcile after {} ms", startedAt.until(clock.instant()).toMillis());
    overrider
        .withKubernetesClient(client)
        .withResourceCloner(Controllers.cloner(client))
        .withExecutorService(threads.executor())
        .withMetrics(new ReconcileMetrics(metrics, logStartupTime))
        .withUseSSAToPatchPrimaryResource(true)
        // The CRDs may be installed seconds after this process starts.
        .withStopOnInformerErrorDuringStartup(false)
        .withCacheSyncTimeout(CACHE_TIMEOUT)
        .withCloseClientOnStop(false);
  }

  private ControllerContext createContext(
      String identity, StaleResources stale, RegistryGrants grants, RegistryCleaner cleaner)
      throws IOException {
    var events = new Events(client, clock, identity, lifecycle.closeOnShutdown(new EventQueue()));
    var platform =
        new Platform(
            client,
            new Children(client, metrics, NetworkWait.of(config)),
            events,
            metrics,
            clock,
            crds,
            new DeletionPause(clock, metrics));
    var ledger = new LedgerClient(config.money(), config.leaderElection().namespace(), platform);
    lifecycle.closeOnShutdown(ledger);
    // The first thing that a leader does, so that no deletion comes before it.
    var times = StoreRecords.clock(client, config.leaderElection().namespace());
    lifecycle.onLeading(() -> platform.deletionPause().recordTime(times));
    lifecycle.onLeading(ledger::start);
    var registry = InstallationRegistry.of(config, grants);
    return new ControllerContext(
        operator,
        platform,
        config,
        lifecycle,
        stale,
        ledger,
        registry,
        cleaner,
        Background.THREADS);
  }

  private RegistryCleaner createCleaner(RegistryGrants grants) throws IOException {
    boolean insecure = config.registry().insecure();
    var http = HttpClients.create(CONNECT_TIMEOUT, insecure ? null : config.trustBundleFile());
    lifecycle.onShutdown(http::shutdownNow);
    var root = URI.create((insecure ? "http://" : "https://") + config.registry().host());
    return new RegistryCleaner(http, root, grants);
  }

  /** Returns the images that workloads still need. */
  private Usage registerWorkloads(
      ControllerContext context, Certificates certificates, ReconcilerThreads threads)
      throws IOException {
    var sporePods = SporeController.register(context);
    var runnerPods = RunnerController.register(context);
    var jobs = JobController.register(context);
    var usage =
        AgentController.register(
            context,
            certificates,
            metrics.getPrometheusRegistry(),
            () -> Stream.concat(Stream.concat(runnerPods.get(), sporePods.get()), jobs.pods()),
            disk::room);
    // Running jobs stop first, then reconciles, then the caches that both read.
    lifecycle.onShutdown(controllers::stop);
    lifecycle.onShutdown(() -> threads.finish(fence.isOpen() ? STOP_TIMEOUT : Duration.ZERO));
    lifecycle.closeOnShutdown(jobs);
    return usage;
  }

  /** The port of health and metrics. */
  public int healthPort() {
    return health.port();
  }

  /** The port of the token endpoint. */
  public int tokenPort() {
    return tokens.port();
  }

  /** Every object in the controllers' caches. */
  public List<HasMetadata> cachedResources() {
    return operator.getRegisteredControllers().stream()
        .flatMap(it -> ((Controller<?>) it).getEventSourceManager().allEventSources().stream())
        .filter(ManagedInformerEventSource.class::isInstance)
        .<HasMetadata>flatMap(source -> ((ManagedInformerEventSource<?, ?, ?>) source).list())
        .toList();
  }

  /** Gives running reconciles 15 seconds to finish, then releases the Lease. */
  @Override
  public void close() {
    if (closed.getCount() == 0) {
      return;
    }
    closed.countDown();
    ready = false;
    leadership.close();
    lifecycle.shutDown();
  }
}
