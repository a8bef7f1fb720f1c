package network.mandala.operator.agent.decide;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.build.Builds;
import network.mandala.operator.agent.decide.diagnosis.Redaction;
import network.mandala.operator.agent.decide.observed.ObservedBuilds;
import network.mandala.operator.build.BuildGrantSecret;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.build.BuildJob;
import network.mandala.operator.build.BuildQueue;
import network.mandala.operator.build.BuildSandbox;
import network.mandala.operator.build.PodlessBuild;
import network.mandala.operator.reconcile.Labels;

/** Decides the writes and the children of one step of a build. */
record BuildActions(ObservedBuilds observed, BuildStep step) {

  /** Only as the first attempt. A template exists only after an earlier build of the agent. */
  Optional<AgentAction> buildWithoutPod() {
    var planned = Labels.annotation(observed.agent(), ResourceAnnotations.PLAN);
    return underway()
        .filter(_ -> observed.status().build() != null && !observed.isFork())
        .filter(input -> Builds.recorded(observed, input) == null)
        .filter(input -> Builds.job(observed, input).isEmpty())
        .flatMap(
            input ->
                PodlessBuild.of(
                        input,
                        observed.settings().build(),
                        planned,
                        observed.spec().source().artifact())
                    .map(
                        request ->
                            new AgentAction.BuildWithoutPod(
                                input, request, observed.projectUid(), Redaction.of(observed))));
  }

  Optional<AgentAction> archiveLog() {
    return ended(step)
        .flatMap(
            job ->
                observed.podsOf(Labels.COMPONENT_BUILD).stream()
                    .filter(pod -> isOf(pod, job))
                    .max(Comparator.comparing(pod -> pod.getMetadata().getCreationTimestamp()))
                    .map(pod -> new AgentAction.ArchiveBuildLog(job, pod, Redaction.of(observed))));
  }

  Optional<AgentAction> issueGrant() {
    return underway()
        .filter(input -> heldGrant(input).isEmpty())
        .map(input -> new AgentAction.IssueBuildGrant(input, observed.projectUid()));
  }

  Optional<AgentAction> resume() {
    var limits = observed.settings().build().dockerfiles();
    return underway()
        .flatMap(input -> Builds.job(observed, input))
        .filter(BuildQueue::isWaiting)
        .filter(job -> BuildQueue.mayStart(job, observed.buildQueue(), limits))
        .map(AgentAction.ResumeJob::new);
  }

  List<HasMetadata> children(Instant now) {
    return switch (step) {
      case BuildStep.None _,
          BuildStep.Unresolved _,
          BuildStep.Refused _,
          BuildStep.Unprepared _,
          BuildStep.Again _ ->
          List.of();
      case BuildStep.Done done ->
          // Keep the Job until it expires, so that its log stays readable.
          jobs(BuildInput.jobName(observed.name(), done.target().buildKey()));
      case BuildStep.Releasing releasing ->
          new BuildActions(observed, releasing.built()).children(now);
      case BuildStep.Stopped stopped -> jobs(stopped.input().jobName());
      case BuildStep.Underway underway -> {
        var objects = new ArrayList<HasMetadata>();
        grant(underway.input(), now).ifPresent(objects::add);
        objects.add(
            BuildSandbox.apply(
                BuildJob.desired(
                    underway.input(),
                    observed.isFork()
                        ? observed.settings().build().withoutCache()
                        : observed.settings().build()),
                observed.project()));
        yield objects;
      }
    };
  }

  private Optional<BuildInput> underway() {
    return step instanceof BuildStep.Underway(var input, _) ? Optional.of(input) : Optional.empty();
  }

  private List<HasMetadata> jobs(String name) {
    return observed.jobs().stream()
        .filter(job -> job.getMetadata().getName().equals(name))
        .map(job -> (HasMetadata) job)
        .toList();
  }

  /**
   * A build's credential, or its placeholder. An unused one that expires soon is left out, so it is
   * pruned and then issued again.
   */
  private Optional<Secret> grant(BuildInput input, Instant now) {
    var held = heldGrant(input);
    if (held.isEmpty()) {
      return Optional.of(new SecretBuilder().withMetadata(input.metadata()).build());
    }
    return held.filter(
        secret ->
            BuildGrantSecret.isFresh(secret, now)
                || !observed.podsOf(Labels.COMPONENT_BUILD).isEmpty());
  }

  private Optional<Secret> heldGrant(BuildInput input) {
    return observed.secrets().stream()
        .filter(secret -> secret.getMetadata().getName().equals(input.jobName()))
        .filter(secret -> input.namespace().equals(secret.getMetadata().getNamespace()))
        .findFirst();
  }

  /** The Job of a finished build that the status still lists as running. */
  private Optional<String> ended(BuildStep state) {
    var known = observed.status().build();
    return switch (state) {
      case BuildStep.Releasing releasing -> ended(releasing.built());
      case BuildStep.Done done ->
          known != null && known.image() == null && done.target().buildKey().equals(known.key())
              ? Optional.of(BuildInput.jobName(observed.name(), known.key()))
              : Optional.empty();
      case BuildStep.Stopped stopped -> {
        var recorded = Builds.recorded(observed, stopped.input());
        yield recorded == null || recorded.finishedAt() == null
            ? Optional.of(stopped.input().jobName())
            : Optional.empty();
      }
      case BuildStep.None _,
          BuildStep.Unresolved _,
          BuildStep.Refused _,
          BuildStep.Unprepared _,
          BuildStep.Again _,
          BuildStep.Underway _ ->
          Optional.empty();
    };
  }

  private static boolean isOf(Pod pod, String job) {
    return pod.getMetadata().getOwnerReferences().stream()
        .anyMatch(owner -> job.equals(owner.getName()));
  }
}
