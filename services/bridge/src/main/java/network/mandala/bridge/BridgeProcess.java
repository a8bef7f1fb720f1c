package network.mandala.bridge;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.micrometer.core.instrument.binder.jvm.JvmMemoryMetrics;
import io.micrometer.prometheusmetrics.PrometheusConfig;
import io.micrometer.prometheusmetrics.PrometheusMeterRegistry;
import java.io.IOException;
import java.security.SecureRandom;
import java.time.Clock;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import network.mandala.bridge.access.Members;
import network.mandala.bridge.access.ProxySecret;
import network.mandala.bridge.auth.Authenticator;
import network.mandala.bridge.auth.Handshake;
import network.mandala.bridge.config.BridgeConfig;
import network.mandala.bridge.config.BridgeSecrets;
import network.mandala.bridge.deploy.DeploymentLogWriter;
import network.mandala.bridge.info.CliDownloads;
import network.mandala.bridge.info.HealthChecks;
import network.mandala.bridge.info.InfoEndpoints;
import network.mandala.bridge.limit.DownloadLimit;
import network.mandala.bridge.limit.Limits;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.bridge.mcp.McpEndpoint;
import network.mandala.bridge.metric.BridgeMetrics;
import network.mandala.bridge.payment.PaymentEndpoints;
import network.mandala.bridge.route.RequestPipeline;
import network.mandala.bridge.route.Routes;
import network.mandala.bridge.schedule.BridgeExporter;
import network.mandala.bridge.schedule.ScheduledExports;
import network.mandala.bridge.session.Sessions;
import network.mandala.bridge.template.ProviderTemplates;
import network.mandala.bridge.v2.DepositResource;
import network.mandala.crds.project.Namespaces;
import network.mandala.ledger.change.JdbiChanges;
import network.mandala.ledger.database.GroupCommit;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.ledger.database.LedgerWait;
import network.mandala.ledger.database.StoreMark;
import network.mandala.ledger.replay.JdbiReplayCache;
import network.mandala.ledger.replay.ReplayTable;
import network.mandala.runtime.ClockRecord;
import network.mandala.runtime.HealthServer;
import network.mandala.runtime.PeriodicTasks;
import network.mandala.runtime.Running;
import network.mandala.runtime.http.HttpServer;
import network.mandala.wallet.MoneyMetrics;
import network.mandala.wallet.deposit.Deposits;
import network.mandala.wallet.payment.Payments;
import network.mandala.wallet.payment.Verifiers;
import network.mandala.wallet.spend.ArchiveTask;
import network.mandala.wallet.spend.WalletJobs;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Wires the request pipeline, the routes and the background tasks. */
public final class BridgeProcess implements Running {
  private static final Logger log = LoggerFactory.getLogger(BridgeProcess.class);

  /** The operator opens an account a few seconds after the project is created. */
  private static final Duration ACCOUNT_WAIT = Duration.ofSeconds(15);

  private static final Duration HOUSEKEEPING = Duration.ofMinutes(1);

  /** The interval of tasks that a user may be waiting for. */
  private static final Duration SOON = Duration.ofSeconds(2);

  private static final Duration SPENDS = Duration.ofSeconds(5);

  private static final Duration SCHEDULES = Duration.ofSeconds(30);

  private final BridgeConfig config;
  private final BridgeSecrets secrets;

  /** Null: there is no listener for the access proxy. */
  private final ProxySecret proxySecret;

  private final KubernetesClient client;
  private final Clock clock;
  private final SecureRandom random = new SecureRandom();
  private final LedgerDatabase database;
  private final BridgeMetrics metrics;
  private final MoneyMetrics money;
  private final Verifiers verifiers;
  private final Deposits deposits;
  private final ArchiveTask archive;
  private final HealthServer health;
  private final CountDownLatch closing = new CountDownLatch(1);
  private volatile Serving serving;

  /** The parts that exist once the process has started. */
  private record Serving(
      Services services,
      Routes routes,
      GroupCommit<?, ?> replays,
      PeriodicTasks tasks,
      HttpServer server,
      HttpServer accessServer) {}

  /**
   * Wires the process and starts its health server. Closing it closes the client.
   *
   * @throws IOException if a port is in use or a file cannot be read
   */
  public BridgeProcess(
      BridgeConfig config, BridgeSecrets secrets, KubernetesClient client, Clock clock)
      throws IOException {
    this.config = config;
    this.secrets = secrets;
    var tokenFile = config.access().tokenFile();
    proxySecret = tokenFile == null ? null : ProxySecret.load(tokenFile);
    this.client = client;
    this.clock = clock;
    var registry = new PrometheusMeterRegistry(PrometheusConfig.DEFAULT);
    new JvmMemoryMetrics().bindTo(registry);
    metrics = new BridgeMetrics(registry);
    money = new MoneyMetrics(registry);
    verifiers = Verifiers.open(config.payments());
    database =
        LedgerDatabase.open(secrets.ledger(), () -> StoreMark.loadFrom(config.secrets().ledger()));
    var logs = new JdbiProjectLogs(database, clock);
    deposits = Deposits.open(config.payments(), secrets.walletKeys(), database, logs, money, clock);

    archive =
        new ArchiveTask(
            config.payments().bucketFolder(),
            secrets.walletKeys(),
            database,
            Namespaces::ofProject,
            registry);
    health = new HealthServer(config.healthPort(), registry, Optional::empty, this::notReady);
  }

  /** Waits for the ledger and the API server, then starts serving. */
  @Override
  public void start() {
    if (LedgerWait.retry(database::migrate, closing)) {
      var now = serve();
      log.info("Listening on port {} as {}", now.server().port(), secrets.node().publicKey());
    }
  }

  private synchronized Serving serve() {
    var services = new Services(config, secrets, client, database, clock);
    var payments =
        new Payments(
            secrets.walletKeys(),
            secrets.sessions().paymentPrefixKeys(),
            config.payments().prefixLife(),
            verifiers,
            database,
            services.logs,
            money,
            clock,
            random);
    var replayCache = new JdbiReplayCache(database, ReplayTable.BRIDGE);
    var replays = GroupCommit.start("replays", replayCache::areFirst, metrics::remembered);
    var sessions = new Sessions(secrets.sessions(), config.sessionLength(), clock, random);
    var console = new ConsoleRoutes(config, services, database, replayCache);
    var routes = console.addTo(routes(services, payments));
    var pipeline =
        new RequestPipeline(
            new Handshake(secrets.node(), sessions),
            new Authenticator(
                secrets.node(),
                sessions,
                (request, until) -> replays.write(new JdbiReplayCache.Request(request, until)),
                random),
            routes,
            config.http().mostBodyBytes(),
            new Limits(config.limits()),
            services.audit,
            metrics);
    new McpEndpoint(pipeline, services.mcpCallers::verify, config.http().mostBodyBytes())
        .addTo(routes);
    var members =
        new Members(
            services.projects,
            services.tokenVerifier,
            services.grants::verifyForAgent,
            console.agentSignIns());
    var access = AccessRoutes.create(members, console.agentSignIns());
    console.oauth().addTo(routes, access);
    var calls = new CallRoutes(config, secrets, services, config.callShareBasisPoints());
    calls.addTo(access, routes, members, console.agentSignIns(), payments.topUps());
    var tasks =
        startTasks(services, payments, replayCache).every(SPENDS, "calls", calls::expireHolds);
    var server = HttpServer.start(config.http(), console.around(pipeline));
    serving =
        new Serving(
            services,
            routes,
            replays,
            tasks.every(HOUSEKEEPING, "sessions", console::forgetExpired),
            server,
            proxySecret == null
                ? null
                : access.listen(config.http(), config.access().port(), proxySecret));
    return serving;
  }

  private Routes routes(Services services, Payments payments) {
    var key = secrets.node().publicKey();
    var ledger = services.ledger;
    var checks = HealthChecks.of(database, client);
    var info =
        new InfoEndpoints(
            key, key, config.facts(), ledger.prices(), checks, services.projects, clock);
    var pay =
        new PaymentEndpoints(
            payments.topUps(),
            ledger.projects(),
            config.payments().most(),
            ACCOUNT_WAIT,
            config.payments()::acceptsTestCoinsOf);
    var routes = ApiV1Routes.create(services, info, pay);
    var cli =
        new CliDownloads(
            config.url(), config.offer().cliFolder(), new DownloadLimit(System::nanoTime));
    routes.open("GET", CliDownloads.ROUTE, cli);
    ApiV2Routes.of(routes, services)
        .add(new DepositResource(ledger, deposits.check(verifiers, config.wallet())));
    return ApiV2Routes.add(routes, services, config.http().mostBodyBytes());
  }

  Routes routes() {
    return serving.routes();
  }

  /** Every replica runs all of them, so each must be idempotent. */
  private PeriodicTasks startTasks(
      Services services, Payments payments, JdbiReplayCache replayCache) {
    var changes = new JdbiChanges(database);
    var progress =
        new DeploymentLogWriter(services.deploymentStore, services.projects, services.logs);
    var wallet = new WalletJobs(config.wallet(), secrets.walletKeys(), verifiers, database, money);
    var exporter = new BridgeExporter(services.exports, services.tenants, services.actors);
    var scheduled = new ScheduledExports(config.exports(), client, exporter, changes, clock);
    var tasks =
        new PeriodicTasks(
            e -> e instanceof LedgerUnavailable || e instanceof KubernetesClientException);
    var exports = tasks.draining(() -> closing.getCount() > 0 && scheduled.runNext());
    return tasks
        .every(
            HOUSEKEEPING,
            "housekeeping",
            () -> replayCache.forgetAll(clock.instant()),
            unlessPaused(() -> changes.forgetAll(clock.instant().minus(config.auditKeep()))),
            services.newProjects::forgetSeen,
            services.unfinishedProjects::forgetOld,
            unlessPaused(services.expiry::sweep),
            () -> money.holds(services.ledger.wallets().funds()),
            services.removal::sweep)
        .every(SOON, "deployments", services.applier::finishAbandoned, progress::publish)
        .every(SOON, "payments", tasks.draining(payments.due()))
        .every(SOON, "deposits", tasks.draining(deposits::step))
        .every(SOON, "payment-checks", this::answerPaymentCheck)
        .every(SOON, "invoices", tasks.draining(services.lightning::creditDue))
        .every(SOON, "commands", services.commands::endOverdue, services.commands::endUnauthorized)
        .every(SOON, "exports", services.exportDownloads::expire, services.exports::stopDue)
        .every(SOON, "members", services.credentials::sweepChanged)
        .every(Duration.ZERO, HOUSEKEEPING, "credentials", services.credentials::sweepAll)
        .every(Duration.ZERO, ProviderTemplates.REFRESH, "templates", services.templates::refresh)
        .every(config.wallet().every(), "wallets", () -> wallet.runOnce(archive::recoverSpends))
        .every(SOON, "archive", archive)
        // Two at a time, which leaves room for the exports that people wait for.
        .every(SCHEDULES, "scheduled-exports-1", exports)
        .every(SCHEDULES.multipliedBy(3).dividedBy(2), SCHEDULES, "scheduled-exports-2", exports)
        .every(SPENDS, "withdrawals", () -> wallet.runForWithdrawals(archive::recoverSpends))
        .every(SPENDS, "spends", wallet::follow);
  }

  /** A replica that drains leaves it to its successor, which may have other settings. */
  private void answerPaymentCheck() {
    if (closing.getCount() > 0) {
      deposits.check(verifiers, config.wallet()).answerRequest();
    }
  }

  /** For a task that deletes something for its age. */
  private Runnable unlessPaused(Runnable deletion) {
    return () -> {
      if (!ClockRecord.pausesDeletions(config.secrets().ledger(), clock.instant())) {
        deletion.run();
      }
    };
  }

  Optional<String> notReady() {
    if (closing.getCount() == 0) {
      return Optional.of("shutting down");
    }
    return serving == null
        ? Optional.of("waiting for the ledger and the API server")
        : Optional.empty();
  }

  /** The port of health and metrics. */
  public int healthPort() {
    return health.port();
  }

  /** The port of calls, once it has started. */
  public int port() {
    return serving.server().port();
  }

  /** The port of the access proxy, once it has started with {@code access.tokenFile}. */
  public int accessPort() {
    return serving.accessServer().port();
  }

  /** Turns unready, drains, and finishes accepted requests. */
  @Override
  public void close() {
    if (closing.getCount() == 0) {
      return;
    }
    closing.countDown();
    synchronized (this) {
      if (serving != null) {
        serving.services().commands.close();
        serving.services().exports.close();
        // Together, because each drains for a while.
        try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
          if (serving.accessServer() != null) {
            threads.execute(serving.accessServer()::close);
          }
          serving.server().close();
        }
        serving.replays().close();
        serving.tasks().close();
        serving.services().close();
      }
    }
    client.close();
    deposits.close();
    verifiers.close();
    database.close();
    health.close();
  }
}
