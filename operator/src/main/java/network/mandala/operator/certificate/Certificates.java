package network.mandala.operator.certificate;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Consumer;
import java.util.function.Predicate;
import network.mandala.crds.agent.DomainSharing;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Labels;
import org.shredzone.acme4j.exception.AcmeException;
import org.shredzone.acme4j.exception.AcmeNetworkException;
import org.shredzone.acme4j.exception.AcmeRateLimitedException;
import org.shredzone.acme4j.exception.AcmeServerException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Orders ACME certificates in the background, with at most one order per host. Hosts share no
 * certificate, because one misdirected domain would fail them all. Only the leader may order.
 * Thread-safe.
 */
public final class Certificates implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Certificates.class);
  private static final int CONCURRENCY = 8;

  private static final Duration CLEANUP_INTERVAL = Duration.ofMinutes(10);

  private final KubernetesClient client;
  private final OperatorConfig.Acme settings;
  private final AcmeAccount account;
  private final ChallengeSolver solver;
  private final SharedRoutes routes;
  private final Clock clock;
  private final ExecutorService threads =
      Executors.newFixedThreadPool(CONCURRENCY, Thread.ofVirtual().name("acme-", 0).factory());
  private final CountDownLatch closed = new CountDownLatch(1);
  private final Set<String> inFlight = ConcurrentHashMap.newKeySet();

  /** By host. Also stored in each order's Secret. */
  private final Map<String, CertificateFailure> failures = new ConcurrentHashMap<>();

  private volatile Consumer<String> listener = host -> {};
  private volatile Predicate<String> wanted = host -> true;
  private volatile Instant cleanedUpAt = Instant.EPOCH;

  public Certificates(
      KubernetesClient client, OperatorConfig.Acme settings, String ingressClass, Clock clock) {
    this.client = client;
    this.settings = settings;
    this.account = new AcmeAccount(client, settings.namespace(), settings.email(), clock);
    this.solver = new ChallengeSolver(client, settings, ingressClass, clock, closed);
    this.routes = new SharedRoutes(client, settings, ingressClass);
    this.clock = clock;
  }

  /** Also starts to watch the routes that the answers depend on. */
  public ChallengeEndpoint challenges() {
    if (settings.enabled()) {
      routes.start();
    }
    return new ChallengeEndpoint(account, routes);
  }

  /** The account as tenants give it to another provider; empty while it has no key. */
  public Optional<String> findAccount() {
    return account.thumbprint().map(thumbprint -> DomainSharing.PREFIX + thumbprint);
  }

  /** Creates the account's key ahead of the first order, and tells the hosts that wait for it. */
  public void createAccount(List<String> waiting) {
    if (!waiting.isEmpty() && findAccount().isEmpty()) {
      account.key();
      waiting.forEach(listener);
    }
  }

  /** Answers the challenges of these accounts, which are by host, and those of no others. */
  public void share(Map<String, String> accounts) {
    if (routes.hasSynced()) {
      routes.update(accounts, this::shortenBackoff, listener);
    }
  }

  /** Whether the last write of a shared domain's route has failed. */
  public boolean isRouteRefused(String host) {
    return routes.isRefused(host);
  }

  /**
   * A standby's orders fail until the domain is shared, and by then they may wait for hours. It
   * works once for each order, so that a tenant cannot use up the account's orders by sharing again
   * and again.
   */
  private void shortenBackoff(String host) {
    if (!inFlight.add(host)) {
      return;
    }
    try {
      var secret =
          client.secrets().inNamespace(settings.namespace()).withName(OrderRecord.name(host)).get();
      if (secret != null) {
        var record = OrderRecord.parse(secret).withFirstBackoff(clock.instant());
        save(record);
        failures.computeIfPresent(host, (_, _) -> record.failure());
      }
    } finally {
      inFlight.remove(host);
    }
    listener.accept(host);
  }

  /**
   * @param changed called with the host after each attempt, on a background thread
   * @param stillWanted whether a host still needs a certificate
   */
  public void onChange(Consumer<String> changed, Predicate<String> stillWanted) {
    listener = changed;
    wanted = stillWanted;
  }

  /** The last failure for a host, if any. */
  public Optional<CertificateFailure> failure(String host) {
    return Optional.ofNullable(failures.get(host));
  }

  /** Starts or resumes an order, unless it is in flight or backing off. */
  public void order(CertificateRequest request) {
    var failure = failures.get(request.host());
    if (failure != null && clock.instant().isBefore(failure.retryAt())) {
      return;
    }
    if (!inFlight.add(request.host())) {
      return;
    }
    try {
      threads.execute(() -> run(request));
    } catch (RejectedExecutionException ending) {
      inFlight.remove(request.host());
    }
  }

  /** Deletes abandoned orders, at most every ten minutes. */
  public void cleanUp() {
    var now = clock.instant();
    if (now.isBefore(cleanedUpAt.plus(CLEANUP_INTERVAL))) {
      return;
    }
    cleanedUpAt = now;
    try {
      threads.execute(this::cleanUpNow);
    } catch (RejectedExecutionException ending) {
      log.debug("Skipping the cleanup of orders: shutting down");
    }
  }

  private void cleanUpNow() {
    try {
      removeUnwanted();
    } catch (RuntimeException e) {
      log.warn("Cannot clean up abandoned orders, will retry: {}", e.toString());
    }
  }

  private void run(CertificateRequest request) {
    var host = request.host();
    try {
      if (isIssued(request)) {
        return;
      }
      obtain(request);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (KubernetesClientException e) {
      log.warn("Cannot order the certificate for {}, will retry: {}", host, e.getMessage());
      failures.put(
          host,
          new CertificateFailure(
              true,
              "The Kubernetes API server is unavailable, or refuses the order's Ingress or Secret.",
              RetrySchedule.afterOutage(0, clock.instant())));
    } catch (RuntimeException e) {
      log.error("Getting the certificate of {} failed", host, e);
      failures.put(
          host,
          new CertificateFailure(
              true, "Internal error.", RetrySchedule.afterRefusal(2, clock.instant())));
    } finally {
      inFlight.remove(host);
    }
    listener.accept(host);
  }

  /** The caller's cache may lack a new Secret, and duplicate certificates are rate-limited. */
  private boolean isIssued(CertificateRequest request) {
    var secrets =
        client
            .secrets()
            .inNamespace(request.namespace())
            .withLabels(request.labels())
            .list()
            .getItems()
            .stream()
            .filter(secret -> secret.hasOwnerReferenceFor(request.owner().getUid()))
            .toList();
    return !CertificateSecret.isDue(secrets, request.host(), clock.instant());
  }

  private void obtain(CertificateRequest request) throws InterruptedException {
    var record = load(request.host());
    if (clock.instant().isBefore(record.retryAt())) {
      failures.put(record.host(), record.failure());
      return;
    }
    try {
      var order = new CertificateOrder(account.login(AcmeConnection.session(settings)), solver);
      var latest = new OrderRecord[] {record};
      var chain = order.complete(record, location -> save(latest[0] = latest[0].at(location)));
      if (!record.location().isEmpty() && CertificateSecret.isOld(chain, clock.instant())) {
        // A killed process left this order behind after fetching its certificate.
        forget(record.host());
        obtain(request);
        return;
      }
      apply(CertificateSecret.desired(request, chain, record.key()));
      log.info(
          "Issued a certificate for {}, valid until {}",
          record.host(),
          chain.getFirst().getNotAfter());
      failures.remove(record.host());
      forget(record.host());
    } catch (AcmeNetworkException e) {
      fail(record, outage(record, e), true);
    } catch (AcmeRateLimitedException e) {
      var later = RetrySchedule.afterRefusal(record.failures(), clock.instant());
      var told = e.getRetryAfter().filter(later::isBefore).orElse(later);
      fail(record, refusal(CertificateOrder.format(e), told), true);
    } catch (AcmeServerException e) {
      boolean isOutage = RetrySchedule.isOutage(e);
      fail(
          record,
          isOutage ? outage(record, e) : refusal(record, CertificateOrder.format(e)),
          isOutage);
    } catch (CertificateOrder.RefusedByAuthority e) {
      fail(record, refusal(record, e.getMessage()), false);
    } catch (AcmeException e) {
      fail(record, outage(record, e), true);
    }
  }

  private CertificateFailure outage(OrderRecord record, AcmeException e) {
    log.warn("Cannot reach the certificate authority for {}: {}", record.host(), e.toString());
    return new CertificateFailure(
        true,
        "The certificate authority %s does not answer.".formatted(settings.server().getHost()),
        RetrySchedule.afterOutage(record.failures(), clock.instant()));
  }

  private CertificateFailure refusal(OrderRecord record, String why) {
    return refusal(why, RetrySchedule.afterRefusal(record.failures(), clock.instant()));
  }

  private CertificateFailure refusal(String why, Instant retryAt) {
    return new CertificateFailure(
        false,
        "The certificate authority %s refuses: %s."
            .formatted(settings.server().getHost(), CertificateOrder.plain(why)),
        retryAt);
  }

  /**
   * @param keepOrder whether the retry resumes this order
   */
  private void fail(OrderRecord record, CertificateFailure failure, boolean keepOrder) {
    log.warn("No certificate for {}: {}", record.host(), failure.message());
    var now = load(record.host());
    save(now.failed(failure, keepOrder));
    failures.put(record.host(), failure);
  }

  private OrderRecord load(String host) {
    var secret =
        client.secrets().inNamespace(settings.namespace()).withName(OrderRecord.name(host)).get();
    if (secret != null) {
      return OrderRecord.parse(secret);
    }
    var begun = OrderRecord.begin(host, Pem.key(Pem.newKey()));
    save(begun);
    return begun;
  }

  private void save(OrderRecord record) {
    apply(record.toSecret(settings.namespace()));
  }

  private <R extends HasMetadata> void apply(R object) {
    client.resource(object).fieldManager(Labels.FIELD_MANAGER).forceConflicts().serverSideApply();
  }

  private void forget(String host) {
    solver.cleanUp(host);
    client.secrets().inNamespace(settings.namespace()).withName(OrderRecord.name(host)).delete();
  }

  private void removeUnwanted() {
    client
        .secrets()
        .inNamespace(settings.namespace())
        .withLabels(OrderRecord.LABELS)
        .list()
        .getItems()
        .stream()
        .map(OrderRecord::parse)
        .map(OrderRecord::host)
        .filter(host -> !inFlight.contains(host) && !wanted.test(host))
        .forEach(
            host -> {
              failures.remove(host);
              forget(host);
            });
  }

  @Override
  public void close() {
    closed.countDown();
    routes.close();
    threads.shutdownNow();
  }
}
