package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.coordination.v1.Lease;
import io.javaoperatorsdk.operator.api.reconciler.Context;
import io.javaoperatorsdk.operator.processing.event.ResourceID;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerActivity;
import network.mandala.operator.funding.LedgerClient;
import network.mandala.operator.model.ModelAnswer;
import network.mandala.operator.model.ModelImages;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Informers;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.WorkloadKind;

/** Reads a runner's state from caches, without blocking. */
final class RunnerObserver {

  private final RunnerSettings settings;
  private final ModelImages models;
  private final PodLoadPoller loadPoller;
  private final LedgerClient ledgerClient;
  private final RunnerEventSources sources;

  RunnerObserver(
      RunnerSettings settings,
      ModelImages models,
      PodLoadPoller loadPoller,
      LedgerClient ledgerClient,
      RunnerEventSources sources) {
    this.settings = settings;
    this.models = models;
    this.loadPoller = loadPoller;
    this.ledgerClient = ledgerClient;
    this.sources = sources;
  }

  Observed observe(Runner runner, Context<Runner> context) {
    var namespace = runner.getMetadata().getNamespace();
    var project =
        ProjectGate.of(
            WorkloadKind.RUNNER,
            namespace,
            Namespaces.projectOf(namespace).flatMap(sources::project).orElse(null));
    return new Observed(
        runner,
        settings,
        project,
        Informers.children(Deployment.class, context).stream()
            .filter(deployment -> !deployment.isMarkedForDeletion())
            .findFirst()
            .orElse(null),
        pods(Labels.COMPONENT_RUNNER, context),
        answer(runner, project),
        new ModelDownloadState(
            Informers.children(Job.class, context),
            pods(Labels.COMPONENT_BUILD, context),
            sources.quotasIn(namespace),
            sources.podsIn(namespace)),
        loadPoller.find(ResourceID.fromResource(runner)),
        runner.getSpec().resources().gpu() > 0 ? sources.podsWithGpus() : List.of(),
        Informers.children(Lease.class, context).stream().findFirst().orElse(null),
        turns(runner),
        ledgerClient.prices().orElse(null));
  }

  private GpuTurns turns(Runner runner) {
    var resources = runner.getSpec().resources();
    if (resources.gpu() == 0 || RunnerActivity.idleTimeout(runner.getSpec()).isEmpty()) {
      return GpuTurns.NONE;
    }
    // The cache may lack this runner's latest status.
    var others =
        sources.runnersWith(Gpus.resourceOf(resources)).stream()
            .filter(other -> !ResourceID.fromResource(other).isSameResource(runner));
    return new GpuTurns(
        Stream.concat(Stream.of(runner), others)
            .filter(member -> RunnerActivity.findSleep(member).isPresent())
            .map(
                member ->
                    new GpuTurns.Member(
                        member,
                        sources.activityOf(member).flatMap(Observed::lastUse).orElse(Instant.EPOCH),
                        sources.podsWithGpusOf(member),
                        sources.unscheduledPodsOf(member),
                        Namespaces.projectOf(member.getMetadata().getNamespace())
                            .flatMap(sources::project)
                            .map(project -> project.getSpec().isolation().nodeSelector())
                            .orElse(Map.of())))
            .toList());
  }

  private ModelAnswer answer(Runner runner, ProjectGate project) {
    return project instanceof ProjectGate.Open open
        ? ModelImageChoice.keyOf(runner.getSpec(), open, settings)
            .flatMap(models::find)
            .orElse(null)
        : null;
  }

  private static List<Pod> pods(String component, Context<Runner> context) {
    return Informers.children(Pod.class, context).stream()
        .filter(pod -> component.equals(pod.getMetadata().getLabels().get(LabelKeys.COMPONENT)))
        .toList();
  }
}
