package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.fabric8.kubernetes.api.model.networking.v1.NetworkPolicy;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerLabels;
import network.mandala.operator.model.ModelKey;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.project.ProjectWatch;
import network.mandala.operator.quota.QuotaWatch;
import network.mandala.operator.reconcile.Informers;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.operator.telemetry.StaleResources;

/** The event sources that trigger a runner's reconcile, and lookups in their caches. */
final class RunnerEventSources {

  private static final String BY_NAMESPACE = "runner-namespace";
  private static final String WITH_GPU = "gpu";

  private final StaleResources stale;
  private final QuotaWatch quotas;
  private final SimpleInboundEventSource<Runner> woken = new SimpleInboundEventSource<>("woken");
  private EventSourceContext<Runner> context;
  private InformerEventSource<Project, Runner> projects;
  private InformerEventSource<Pod, Runner> pods;
  private InformerEventSource<Lease, Runner> leases;

  RunnerEventSources(StaleResources stale, QuotaWatch quotas) {
    this.stale = stale;
    this.quotas = quotas;
  }

  List<EventSource<?, Runner>> of(EventSourceContext<Runner> context) {
    this.context = context;
    context
        .getPrimaryCache()
        .addIndexers(
            Map.of(
                BY_NAMESPACE,
                runner -> List.of(runner.getMetadata().getNamespace()),
                WITH_GPU,
                RunnerEventSources::gpuResources));
    stale.watch(
        "Runner",
        context,
        runner -> runner.getStatus() == null ? null : runner.getStatus().observedGeneration());
    projects = projects();
    leases = children(Lease.class);
    pods =
        Informers.ofChildren(
            Pod.class,
            Runner.class,
            Labels.RUNNER_CHILDREN_SELECTOR,
            LabelKeys.RUNNER,
            Informers::trimPod,
            context);
    pods.addIndexers(
        Map.of(
            WITH_GPU,
            pod -> hasGpu(pod) ? List.of(WITH_GPU) : List.of(),
            BY_NAMESPACE,
            pod -> List.of(pod.getMetadata().getNamespace())));
    return List.of(
        children(Deployment.class),
        children(Service.class),
        children(NetworkPolicy.class),
        children(Job.class),
        Informers.ofChildren(
            Secret.class,
            Runner.class,
            Labels.RUNNER_CHILDREN_SELECTOR,
            LabelKeys.RUNNER,
            secret -> secret.setData(null),
            context),
        leases,
        pods,
        projects,
        woken);
  }

  Optional<Project> project(String name) {
    return projects.get(new ResourceID(name));
  }

  /** All pods of runners; none before this replica leads. */
  Stream<Pod> pods() {
    return pods == null ? Stream.empty() : pods.list();
  }

  List<Pod> podsIn(String namespace) {
    return pods.byIndex(BY_NAMESPACE, namespace);
  }

  List<ResourceQuota> quotasIn(String namespace) {
    return quotas.in(namespace);
  }

  /** The scheduled pods that hold GPUs. */
  List<Pod> podsWithGpus() {
    return pods.byIndex(WITH_GPU, WITH_GPU);
  }

  List<Pod> podsWithGpusOf(Runner runner) {
    return podsOf(runner).filter(RunnerEventSources::hasGpu).toList();
  }

  List<Pod> unscheduledPodsOf(Runner runner) {
    return podsOf(runner)
        .filter(pod -> Labels.COMPONENT_RUNNER.equals(Labels.label(pod, LabelKeys.COMPONENT)))
        .filter(pod -> pod.getSpec() != null && pod.getSpec().getNodeName() == null)
        .toList();
  }

  private Stream<Pod> podsOf(Runner runner) {
    return podsIn(runner.getMetadata().getNamespace()).stream()
        .filter(pod -> runner.getMetadata().getName().equals(Labels.label(pod, LabelKeys.RUNNER)));
  }

  /** The runners that request this GPU resource. */
  List<Runner> runnersWith(String resource) {
    return context.getPrimaryCache().byIndex(WITH_GPU, resource);
  }

  private static List<String> gpuResources(Runner runner) {
    var resources = runner.getSpec().resources();
    return resources.gpu() == 0 ? List.of() : List.of(Gpus.resourceOf(resources));
  }

  Optional<Lease> activityOf(Runner runner) {
    var metadata = runner.getMetadata();
    return leases.get(
        new ResourceID(RunnerLabels.nameOf(metadata.getName()), metadata.getNamespace()));
  }

  void wake(ResourceID runner) {
    if (context != null && context.getPrimaryCache().get(runner).isPresent()) {
      woken.propagateEvent(runner);
    }
  }

  /** Triggers a reconcile of the runners that use this model. */
  void wake(ModelKey key) {
    context.getPrimaryCache().byIndex(BY_NAMESPACE, Namespaces.ofProject(key.project())).stream()
        .filter(runner -> key.source().equals(runner.getSpec().model().source()))
        .forEach(runner -> woken.propagateEvent(ResourceID.fromResource(runner)));
  }

  private <R extends HasMetadata> InformerEventSource<R, Runner> children(Class<R> kind) {
    return Informers.ofChildren(
        kind, Runner.class, Labels.RUNNER_CHILDREN_SELECTOR, LabelKeys.RUNNER, context);
  }

  /** A finished pod has released its GPUs. */
  private static boolean hasGpu(Pod pod) {
    return pod.getSpec() != null
        && pod.getSpec().getNodeName() != null
        && !isFinished(pod)
        && pod.getSpec().getContainers().stream()
            .filter(container -> container.getResources() != null)
            .map(container -> container.getResources().getLimits())
            .anyMatch(
                limits ->
                    limits != null
                        && limits.keySet().stream().anyMatch(name -> name.indexOf('/') >= 0));
  }

  private static boolean isFinished(Pod pod) {
    return pod.getStatus() != null
        && ("Succeeded".equals(pod.getStatus().getPhase())
            || "Failed".equals(pod.getStatus().getPhase()));
  }

  private InformerEventSource<Project, Runner> projects() {
    return ProjectWatch.of(
        Runner.class,
        BY_NAMESPACE,
        (now, before) -> ProjectGate.changes(WorkloadKind.RUNNER, now, before),
        context);
  }
}
