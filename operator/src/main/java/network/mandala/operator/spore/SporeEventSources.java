package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.apps.ControllerRevision;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.autoscaling.v2.HorizontalPodAutoscaler;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.spore.Spore;
import network.mandala.operator.bundle.BundleKey;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.project.ProjectWatch;
import network.mandala.operator.reconcile.Informers;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.WorkloadKind;
import network.mandala.operator.telemetry.StaleResources;
import network.mandala.operator.usage.Measurements;

/** The event sources that trigger a spore's reconcile, and lookups in their caches. */
final class SporeEventSources {

  private static final String BY_NAMESPACE = "spore-namespace";
  private static final String BY_NAME = "spore-name";

  private final StaleResources stale;
  private final SimpleInboundEventSource<Spore> woken = new SimpleInboundEventSource<>("woken");
  private EventSourceContext<Spore> context;
  private InformerEventSource<Project, Spore> projects;
  private volatile InformerEventSource<Pod, Spore> pods;

  SporeEventSources(StaleResources stale) {
    this.stale = stale;
  }

  List<EventSource<?, Spore>> of(EventSourceContext<Spore> context) {
    this.context = context;
    context
        .getPrimaryCache()
        .addIndexers(
            Map.of(
                BY_NAMESPACE, spore -> List.of(spore.getMetadata().getNamespace()),
                BY_NAME, spore -> List.of(spore.getMetadata().getName())));
    stale.watch(
        "Spore",
        context,
        spore -> spore.getStatus() == null ? null : spore.getStatus().observedGeneration());
    projects = projects();
    return List.of(
        children(Deployment.class),
        children(Service.class),
        children(ControllerRevision.class),
        uploads(),
        autoscalers(),
        pods(),
        projects,
        woken);
  }

  Optional<Project> project(String name) {
    return projects.get(new ResourceID(name));
  }

  /** The spores with this name in all projects. */
  List<Spore> withName(String name) {
    return context.getPrimaryCache().byIndex(BY_NAME, name);
  }

  /** Triggers a reconcile of the other spores with this name, which compete for its path. */
  void wakeSameName(Spore spore) {
    withName(spore.getMetadata().getName()).stream()
        .map(ResourceID::fromResource)
        .filter(other -> !other.equals(ResourceID.fromResource(spore)))
        .forEach(woken::propagateEvent);
  }

  /** Triggers a reconcile of the spores that use this bundle. */
  void wake(BundleKey key) {
    context.getPrimaryCache().byIndex(BY_NAMESPACE, Namespaces.ofProject(key.project())).stream()
        .filter(spore -> key.source().equals(Observed.sourceOf(spore.getSpec())))
        .forEach(spore -> woken.propagateEvent(ResourceID.fromResource(spore)));
  }

  /** Triggers a reconcile of the spores whose status the new measurements change. */
  void wakeMeasured(Measurements measurements) {
    if (context != null) {
      context
          .getPrimaryCache()
          .list(
              spore ->
                  UsageChange.isIn(
                      spore,
                      measurements.of(
                          spore.getMetadata().getNamespace(), spore.getMetadata().getName())))
          .forEach(spore -> woken.propagateEvent(ResourceID.fromResource(spore)));
    }
  }

  private <R extends HasMetadata> InformerEventSource<R, Spore> children(Class<R> kind) {
    return Informers.ofChildren(
        kind, Spore.class, Labels.SPORE_CHILDREN_SELECTOR, LabelKeys.SPORE, context);
  }

  /** Caches no data. */
  private EventSource<?, Spore> uploads() {
    return Informers.ofChildren(
        Secret.class,
        Spore.class,
        Labels.SPORE_CHILDREN_SELECTOR,
        LabelKeys.SPORE,
        secret -> secret.setData(null),
        context);
  }

  /** Ignores an autoscaler's status, which changes every few seconds. */
  private EventSource<?, Spore> autoscalers() {
    return Informers.ofChildren(
        HorizontalPodAutoscaler.class,
        Spore.class,
        Labels.SPORE_CHILDREN_SELECTOR,
        LabelKeys.SPORE,
        (now, before) ->
            !Objects.equals(now.getSpec(), before.getSpec())
                || !Objects.equals(now.getMetadata().getLabels(), before.getMetadata().getLabels())
                || now.isMarkedForDeletion(),
        context);
  }

  /** All pods of spores; none before this replica leads. */
  Stream<Pod> cachedPods() {
    return pods == null || !pods.isRunning() ? Stream.empty() : pods.list();
  }

  /** Trims the spec of cached pods to the node name and the containers' resources. */
  private EventSource<?, Spore> pods() {
    pods =
        Informers.ofChildren(
            Pod.class,
            Spore.class,
            Labels.SPORE_CHILDREN_SELECTOR,
            LabelKeys.SPORE,
            pod -> {
              Informers.trimPod(pod);
              if (pod.getSpec() != null) {
                // Billing would take it for a confidential VM, which spores are not charged for.
                pod.getSpec().setRuntimeClassName(null);
              }
            },
            context);
    return pods;
  }

  private InformerEventSource<Project, Spore> projects() {
    return ProjectWatch.of(
        Spore.class,
        BY_NAMESPACE,
        (now, before) -> ProjectGate.changes(WorkloadKind.SPORE, now, before),
        context);
  }
}
