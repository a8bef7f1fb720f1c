package network.mandala.activator;

import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import network.mandala.activator.caller.Callers;
import network.mandala.activator.endpoint.Endpoints;
import network.mandala.crds.agent.AgentActivity;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.proxy.Endpoint;

/**
 * Watches the agents behind the activator and their pods, and records their activity in Leases.
 * Thread-safe.
 */
public final class SleepingAgentCache implements AutoCloseable, Activity.Reports, Upstream {

  private static final String BY_HOST = "host";
  private static final String BY_SERVICE = "service";

  /** How long an ingress controller may keep using a removed route. */
  private static final Duration ROUTE_LAG = Duration.ofSeconds(30);

  /** As the API server writes such a time. */
  private static final DateTimeFormatter MICROSECONDS =
      DateTimeFormatter.ofPattern("yyyy-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

  private final KubernetesClient client;
  private final SharedIndexInformer<Lease> leases;

  private final SharedIndexInformer<EndpointSlice> slices;
  private final Clock clock;
  private final SleepWindow window = new SleepWindow();
  private final Callers callers;

  /** By host, and by namespace/name. */
  private final Map<String, Former> former = new ConcurrentHashMap<>();

  /** By the UID of the Lease. */
  private final Map<String, Parsed> parsed = new ConcurrentHashMap<>();

  private record Parsed(String version, ScaledToZeroAgent agent) {}

  /** An agent whose Lease was deleted. */
  private record Former(ScaledToZeroAgent agent, Instant until) {}

  SleepingAgentCache(KubernetesClient client, Clock clock) {
    this.clock = clock;
    this.client = client;
    this.callers = new Callers(client, clock);
    this.leases =
        client
            .leases()
            .inAnyNamespace()
            .withLabel(LabelKeys.ACTIVITY, AgentActivity.YES)
            .runnableInformer(0)
            .addIndexers(Map.of(BY_HOST, ScaledToZeroAgent::hosts));
    this.slices =
        client
            .discovery()
            .v1()
            .endpointSlices()
            .inAnyNamespace()
            .withLabel(LabelKeys.ACTIVITY, AgentActivity.YES)
            .withLabels(Endpoints.OF_PODS)
            .runnableInformer(0)
            .addIndexers(
                Map.of(
                    BY_SERVICE,
                    slice ->
                        List.of(
                            slice.getMetadata().getNamespace() + "/" + Endpoints.service(slice))));
    leases.addEventHandler(new LeaseChanges());
  }

  private final class LeaseChanges implements ResourceEventHandler<Lease> {
    @Override
    public void onAdd(Lease added) {
      watchCallersIfProtected(added);
    }

    /** The late report may be that of another replica. */
    @Override
    public void onUpdate(Lease before, Lease now) {
      window.observe(before, clock.instant());
      watchCallersIfProtected(now);
    }

    @Override
    public void onDelete(Lease deleted, boolean stateUnknown) {
      var now = clock.instant();
      var entry = new Former(ScaledToZeroAgent.of(deleted), now.plus(ROUTE_LAG));
      ScaledToZeroAgent.hosts(deleted).forEach(host -> former.put(host, entry));
      former.put(entry.agent().namespace() + "/" + entry.agent().lease(), entry);
      parsed.remove(deleted.getMetadata().getUid());
      former.values().removeIf(it -> now.isAfter(it.until()));
      window.forget(deleted);
    }

    /** Loading them takes many seconds on a busy node, so it begins before the first call. */
    private void watchCallersIfProtected(Lease lease) {
      if (ScaledToZeroAgent.hasAccess(lease)) {
        callers.start();
      }
    }
  }

  /**
   * Returns when the caches have synced. It waits for the API server, because exiting would mean
   * minutes of CrashLoopBackOff.
   *
   * @param forCallers how long to wait for the cache of callers
   */
  void start(Duration forCallers) throws InterruptedException {
    leases.exceptionHandler((_, _) -> true);
    slices.exceptionHandler((_, _) -> true);
    try {
      CompletableFuture.allOf(
              leases.start().toCompletableFuture(), slices.start().toCompletableFuture())
          .get();
    } catch (ExecutionException e) {
      throw new IllegalStateException("cannot watch Leases and EndpointSlices", e);
    }
    if (leases.getStore().list().stream().anyMatch(ScaledToZeroAgent::hasAccess)) {
      callers.awaitSynced(forCallers);
    }
  }

  /** Stays true while the API server is down, because the cache is still useful. */
  boolean isSynced() {
    return leases.hasSynced() && slices.hasSynced();
  }

  /**
   * @param host in lowercase, without a port
   */
  public Optional<ScaledToZeroAgent> find(String host) {
    List<Lease> found = leases.getIndexer().byIndex(BY_HOST, host);
    return found.isEmpty()
        ? findFormer(host).filter(_ -> !host.contains("/"))
        : Optional.of(parse(found.getFirst()));
  }

  /** Also finds private agents, which have no host. */
  Optional<ScaledToZeroAgent> find(String namespace, String name) {
    var key = namespace + "/" + name;
    return Optional.ofNullable(leases.getIndexer().getByKey(key))
        .map(this::parse)
        .or(() -> findFormer(key));
  }

  private Optional<ScaledToZeroAgent> findFormer(String key) {
    return Optional.ofNullable(former.get(key))
        .filter(it -> clock.instant().isBefore(it.until()))
        .map(Former::agent);
  }

  private ScaledToZeroAgent parse(Lease lease) {
    var metadata = lease.getMetadata();
    var known = parsed.get(metadata.getUid());
    if (known == null || !known.version().equals(metadata.getResourceVersion())) {
      known = new Parsed(metadata.getResourceVersion(), ScaledToZeroAgent.of(lease));
      parsed.put(metadata.getUid(), known);
    }
    return known.agent();
  }

  Callers callers() {
    return callers;
  }

  /**
   * Avoids the Service, which falls back to terminating pods. It is used only while its slices lack
   * the label, just after the route has changed, and never while it may lead back here.
   */
  @Override
  public List<Endpoint> readyPods(ScaledToZeroAgent agent) {
    var known = slicesOf(agent);
    return known.isEmpty() && (agent.access() == null || leaseOf(agent) == null)
        ? List.of(new Endpoint(agent.service(), AgentActivity.SERVICE_PORT))
        : Endpoints.ready(known);
  }

  @Override
  public List<Endpoint> startingPods(ScaledToZeroAgent agent) {
    return Endpoints.starting(slicesOf(agent));
  }

  private List<EndpointSlice> slicesOf(ScaledToZeroAgent agent) {
    return slices.getIndexer().byIndex(BY_SERVICE, agent.namespace() + "/" + agent.name());
  }

  @Override
  public boolean mayBeFallingAsleep(ScaledToZeroAgent agent) {
    var lease = leaseOf(agent);
    if (lease == null) {
      return false;
    }
    var now = clock.instant();
    window.observe(lease, now);
    return window.isOpen(lease, now);
  }

  /** Null when it is gone. */
  private Lease leaseOf(ScaledToZeroAgent agent) {
    return leases.getIndexer().getByKey(agent.namespace() + "/" + agent.lease());
  }

  /** Keeps a later time that another replica has written. */
  @Override
  public void report(ScaledToZeroAgent agent, Instant lastAsked) {
    var known = leaseOf(agent);
    if (known != null && !ScaledToZeroAgent.reported(known).isBefore(lastAsked)) {
      return;
    }
    try {
      client
          .leases()
          .inNamespace(agent.namespace())
          .withName(agent.lease())
          .patch(
              new PatchContext.Builder()
                  .withPatchType(PatchType.JSON_MERGE)
                  .withFieldManager("mandala-activator")
                  .build(),
              "{\"spec\":{\"renewTime\":\"%s\"}}".formatted(MICROSECONDS.format(lastAsked)));
    } catch (KubernetesClientException e) {
      if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
      // The agent is gone, or does not sleep any more.
    }
  }

  @Override
  public void close() {
    leases.close();
    slices.close();
    callers.close();
  }
}
