package network.mandala.operator.job;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.javaoperatorsdk.operator.api.config.informer.InformerEventSourceConfiguration;
import io.javaoperatorsdk.operator.api.reconciler.EventSourceContext;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import io.javaoperatorsdk.operator.processing.event.source.EventSource;
import io.javaoperatorsdk.operator.processing.event.source.inbound.SimpleInboundEventSource;
import io.javaoperatorsdk.operator.processing.event.source.informer.InformerEventSource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import network.mandala.candidates.RunnerCandidates;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.crds.runner.Runner;
import network.mandala.operator.funding.ProjectFunds;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.project.ProjectWatch;
import network.mandala.operator.quota.QuotaWatch;
import network.mandala.operator.reconcile.Informers;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.telemetry.StaleResources;
import network.mandala.scheduler.job.RunnerCandidate;

/** The event sources and caches of the job controller. */
final class JobEventSources {

  private static final String UNFINISHED = "unfinished-of-namespace";

  private final StaleResources stale;
  private final QuotaWatch quotas;
  private final Collection<String> sharedProjects;
  private final SimpleInboundEventSource<InferenceJob> woken =
      new SimpleInboundEventSource<>("woken");
  private EventSourceContext<InferenceJob> context;
  private InformerEventSource<Project, InferenceJob> projects;
  private InformerEventSource<Runner, InferenceJob> runners;
  private InformerEventSource<Pod, InferenceJob> pods;

  JobEventSources(StaleResources stale, QuotaWatch quotas, Collection<String> sharedProjects) {
    this.stale = stale;
    this.quotas = quotas;
    this.sharedProjects = sharedProjects;
  }

  List<EventSource<?, InferenceJob>> of(EventSourceContext<InferenceJob> context) {
    this.context = context;
    context
        .getPrimaryCache()
        .addIndexers(
            Map.of(
                UNFINISHED,
                job ->
                    Observed.isFinished(Observed.statusOf(job))
                        ? List.of()
                        : List.of(job.getMetadata().getNamespace())));
    stale.watch("InferenceJob", context, job -> Observed.statusOf(job).observedGeneration());
    // Reconcile unfinished jobs when their project's state or funds change.
    projects =
        ProjectWatch.of(InferenceJob.class, UNFINISHED, JobEventSources::changesJobs, context);
    runners = runners();
    pods = childrenOf(Pod.class, Informers::trimPod);
    return List.of(projects, runners, childrenOf(Job.class, job -> {}), pods, woken);
  }

  void wake(ResourceID job) {
    woken.propagateEvent(job);
  }

  Optional<InferenceJob> job(ResourceID id) {
    return context.getPrimaryCache().get(id);
  }

  Optional<Runner> runner(ResourceID id) {
    return runners.get(id);
  }

  Optional<Project> projectOf(String namespace) {
    return Namespaces.projectOf(namespace).flatMap(name -> projects.get(new ResourceID(name)));
  }

  /** All Runners; empty until the informer has started. */
  List<RunnerCandidate> candidates() {
    return runners == null
        ? List.of()
        : runners.list().map(runner -> RunnerCandidates.of(runner, sharedProjects)).toList();
  }

  List<ResourceQuota> quotasOf(String namespace) {
    return quotas.in(namespace);
  }

  Stream<Pod> pods() {
    return pods == null ? Stream.empty() : pods.list();
  }

  private <R extends HasMetadata> InformerEventSource<R, InferenceJob> childrenOf(
      Class<R> kind, Consumer<R> trim) {
    return Informers.ofChildren(
        kind, InferenceJob.class, Labels.JOB_CHILDREN_SELECTOR, LabelKeys.JOB, trim, context);
  }

  private static boolean changesJobs(Project now, Project before) {
    if (now.getStatus() == null || before.getStatus() == null) {
      return true;
    }
    return JobProject.of("", now) instanceof JobProject.Closed
            != JobProject.of("", before) instanceof JobProject.Closed
        || ProjectGate.isBlocked(now) != ProjectGate.isBlocked(before)
        || ProjectFunds.of(now.getStatus()).changesWorkloads(ProjectFunds.of(before.getStatus()));
  }

  /** Triggers no reconciles: the scheduler polls this cache. */
  private InformerEventSource<Runner, InferenceJob> runners() {
    return new InformerEventSource<>(
        InformerEventSourceConfiguration.from(Runner.class, InferenceJob.class)
            .withName("runners")
            .withWatchAllNamespaces()
            .withItemStore(Informers.trimmed())
            .withSecondaryToPrimaryMapper(runner -> Set.of())
            .build(),
        context);
  }
}
