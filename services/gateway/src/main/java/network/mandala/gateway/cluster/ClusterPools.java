package network.mandala.gateway.cluster;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.URI;
import java.time.Clock;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.Collectors;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerActivity;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.pool.Slot;
import network.mandala.gateway.request.Refused;
import network.mandala.inference.RunnerAllowlist;
import network.mandala.inference.RunnerLoad;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.inference.client.Estimate;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.RunnerSettings;
import network.mandala.kubernetes.AnyChange;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.KubernetesClients;
import network.mandala.kubernetes.RunnerActivityReporter;

/**
 * Watches the cluster's Runners and their ready pods, and wakes those that sleep. Keeps serving
 * from its cache while the API server is unavailable. Thread-safe.
 */
public final class ClusterPools implements Pools {
  private static final String SERVICE_OF_SLICE = "kubernetes.io/service-name";
  private static final String BY_RUNNER = "runner";

  /**
   * How long to wait for a Runner that has no pods and does not wake: enough for a pod to be
   * replaced.
   */
  private static final Duration WITHOUT_PODS = Duration.ofSeconds(10);

  /** Selects slices of the built-in controller; a handwritten one could point anywhere. */
  private static final Map<String, String> OF_PODS =
      Map.of("endpointslice.kubernetes.io/managed-by", "endpointslice-controller.k8s.io");

  private final KubernetesClient client;
  private final Set<String> sharedProjects;
  private final RunnerAllowlist allowlist;
  private final Function<RunnerSettings, ModelBackend> open;
  private final SharedIndexInformer<Runner> runners;
  private final SharedIndexInformer<EndpointSlice> slices;
  private final EndpointKeys keys;
  private final RunnerActivityReporter activity;
  private final ScheduledExecutorService reports =
      Executors.newSingleThreadScheduledExecutor(
          Thread.ofVirtual().name("runner-reports").factory());
  private final Map<String, Slots> slots = new ConcurrentHashMap<>();
  private final Map<String, Pool> pools = new ConcurrentHashMap<>();

  /** Starts watching as the pod's ServiceAccount. Runners of shared projects serve everyone. */
  public static ClusterPools open(
      Set<String> sharedProjects,
      RunnerAllowlist allowlist,
      Function<RunnerSettings, ModelBackend> open) {
    var client = KubernetesClients.create();
    return new ClusterPools(
        client,
        Objects.requireNonNullElse(client.getNamespace(), "default"),
        sharedProjects,
        allowlist,
        open);
  }

  /**
   * @param client is closed with this object
   * @param namespace the gateway's own, with the API keys of external endpoints
   */
  ClusterPools(
      KubernetesClient client,
      String namespace,
      Set<String> sharedProjects,
      RunnerAllowlist allowlist,
      Function<RunnerSettings, ModelBackend> open) {
    this.client = client;
    this.sharedProjects = Set.copyOf(sharedProjects);
    this.allowlist = allowlist;
    this.open = open;
    runners = client.resources(Runner.class).inAnyNamespace().runnableInformer(0);
    slices =
        client
            .discovery()
            .v1()
            .endpointSlices()
            .inAnyNamespace()
            .withLabel(LabelKeys.RUNNER)
            .withLabels(OF_PODS)
            .runnableInformer(0)
            .addIndexers(Map.of(BY_RUNNER, slice -> List.of(runnerOf(slice))));
    keys = new EndpointKeys(client, namespace);
    activity =
        new RunnerActivityReporter(client, new FieldManager("mandala-gateway"), Clock.systemUTC());
    runners.addEventHandler(new AnyChange<>(runner -> refresh(key(runner))));
    slices.addEventHandler(new AnyChange<>(slice -> refresh(runnerOf(slice))));
    // Retry forever: there is nothing to serve without the API server.
    runners.exceptionHandler((started, problem) -> true);
    slices.exceptionHandler((started, problem) -> true);
    runners.start();
    slices.start();
    keys.start(new AnyChange<>(secret -> refreshEndpoints()));
    var _ = reports.scheduleWithFixedDelay(this::reportOngoingUse, 1, 1, TimeUnit.SECONDS);
  }

  private void reportOngoingUse() {
    slots.forEach(
        (key, ofRunner) -> {
          if (ofRunner.needsPods()) {
            reportUse(key);
          }
        });
  }

  private void reportUse(String key) {
    Optional.ofNullable(runners.getIndexer().getByKey(key)).ifPresent(activity::report);
  }

  private void refreshEndpoints() {
    runners.getIndexer().list().stream()
        .filter(runner -> runner.getSpec().endpoint() != null)
        .forEach(runner -> refresh(key(runner)));
  }

  /** Brings one Runner up to date. */
  private synchronized void refresh(String key) {
    var runner = runners.getIndexer().getByKey(key);
    if (runner == null) {
      pools.remove(key);
      Optional.ofNullable(slots.remove(key)).ifPresent(Slots::end);
      return;
    }
    var ofRunner = slots.computeIfAbsent(key, name -> new Slots(System::nanoTime));
    var spec = runner.getSpec();
    var pool =
        RunnerTable.pool(runner, sharedProjects, keys.of(runner), ofRunner)
            .filter(_ -> violation(runner).isEmpty());
    ofRunner.set(
        pool.isPresent()
            ? RunnerTable.pods(spec, slices.getIndexer().byIndex(BY_RUNNER, key))
            : List.of(),
        spec.limits().maxConcurrent(),
        spec.limits().maxQueued());
    ofRunner.setWakes(pool.isPresent() && RunnerActivity.wakesOnCall(runner));
    pool.ifPresentOrElse(found -> pools.put(key, found), () -> pools.remove(key));
  }

  private Optional<String> violation(Runner runner) {
    var spec = runner.getSpec();
    return allowlist.violation(
        spec.backend().name().toLowerCase(Locale.ROOT), Objects.toString(spec.endpoint(), ""));
  }

  @Override
  public Optional<String> whyForbidden(String modelId, Optional<String> project) {
    return runners.getIndexer().list().stream()
        .filter(runner -> runner.getSpec().model().id().equals(modelId))
        .filter(
            runner ->
                project.isPresent()
                    && project.equals(Namespaces.projectOf(runner.getMetadata().getNamespace())))
        .flatMap(
            runner ->
                violation(runner)
                    .map(why -> "Runner %s: %s".formatted(runner.getMetadata().getName(), why))
                    .stream())
        .findFirst();
  }

  private static String key(HasMetadata runner) {
    return runner.getMetadata().getNamespace() + "/" + runner.getMetadata().getName();
  }

  /** Empty unless the slice belongs to the Service that the operator creates for a Runner. */
  private static String runnerOf(EndpointSlice slice) {
    var labels = slice.getMetadata().getLabels();
    var runner = Objects.toString(labels.get(LabelKeys.RUNNER), "");
    return RunnerLabels.nameOf(runner).equals(labels.get(SERVICE_OF_SLICE))
        ? slice.getMetadata().getNamespace() + "/" + runner
        : "";
  }

  @Override
  public List<ServedModel> models(Optional<String> project) {
    var name = project.orElse("");
    return pools.values().stream()
        .collect(Collectors.groupingBy(pool -> pool.model().id()))
        .entrySet()
        .stream()
        .sorted(Map.Entry.comparingByKey())
        .flatMap(ofModel -> RunnerTable.choose(ofModel.getValue(), name).stream())
        .filter(pool -> pool.slots().isAvailable())
        .map(Pool::model)
        .toList();
  }

  @Override
  public Optional<ServedModel> find(String modelId, Optional<String> project) {
    return choose(modelId, project).map(Pool::model);
  }

  /** Also while its pods restart: clients retry an unavailable model, but not an unknown one. */
  @Override
  public Optional<ServedModel> findDeclared(String modelId, Optional<String> project) {
    return find(modelId, project);
  }

  private Optional<Pool> choose(String modelId, Optional<String> project) {
    Collection<Pool> ofModel =
        pools.values().stream().filter(pool -> pool.model().id().equals(modelId)).toList();
    return RunnerTable.choose(ofModel, project.orElse(""));
  }

  @Override
  public boolean maySleep(String modelId, Optional<String> project) {
    return choose(modelId, project)
        .map(pool -> runners.getIndexer().getByKey(pool.key()))
        .flatMap(runner -> RunnerActivity.idleTimeout(runner.getSpec()))
        .isPresent();
  }

  @Override
  public Slot take(String modelId, Optional<String> project) {
    var pool = choose(modelId, project).orElseThrow(() -> new Refused(404, "model-not-found"));
    var model = pool.model();
    var timeout = model.limits().timeout();
    var name = project.orElse("");
    reportUse(pool.key());
    boolean waits = pool.slots().isAvailable() || timeout.compareTo(WITHOUT_PODS) < 0;
    var pod = pool.slots().take(name, waits ? timeout : WITHOUT_PODS);
    return new PodSlot(pool, name, pod, address -> backend(pool, address));
  }

  @Override
  public Optional<Estimate> estimate(CompletionRequest request, Optional<String> project) {
    return choose(request.modelId(), project)
        .flatMap(
            pool -> pool.slots().leastBusy().flatMap(pod -> backend(pool, pod).estimate(request)));
  }

  private ModelBackend backend(Pool pool, URI address) {
    var model = pool.model();
    return open.apply(
        new RunnerSettings(
            pool.kind(),
            address,
            model.id(),
            model.contextWindow(),
            model.limits().timeout(),
            pool.apiKey(),
            !pool.shared()));
  }

  @Override
  public RunnerLoad load() {
    return slots.values().stream().map(Slots::load).reduce(RunnerLoad.NONE, RunnerLoad::plus);
  }

  /** Needs no Runner: it is enough that the caches know of all that exist. */
  @Override
  public boolean isReady() {
    return runners.hasSynced() && slices.hasSynced() && keys.hasSynced();
  }

  @Override
  public void close() {
    reports.shutdownNow();
    runners.close();
    slices.close();
    keys.close();
    client.close();
  }
}
