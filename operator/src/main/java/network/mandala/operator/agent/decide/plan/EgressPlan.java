package network.mandala.operator.agent.decide.plan;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import io.fabric8.kubernetes.api.model.apps.DeploymentStrategyBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.diagnosis.EgressDiagnosis;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.GeneratedSecrets;
import network.mandala.operator.agent.decide.release.HiddenSecret;
import network.mandala.operator.agent.decide.workload.EgressProxy;
import network.mandala.operator.agent.decide.workload.RestrictedPods;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.PodProblem;
import network.mandala.operator.reconcile.PodTemplates;
import network.mandala.operator.reconcile.Problem;

/**
 * What {@code spec.egress} makes of an agent's objects, whichever release runs.
 *
 * <p>The list belongs to no release, so no rollback widens it. Pods wait until their policy closes
 * the proxy's probe port to them, whatever {@code network.awaitPolicies} says.
 */
public final class EgressPlan {

  private EgressPlan() {}

  /**
   * Restricts the objects' pods and adds the proxy. That comes last, so that its rejection leaves
   * no pod open.
   */
  public static List<HasMetadata> restrict(
      Observed observed,
      AgentPlan plan,
      List<HasMetadata> desired,
      Instant now,
      RandomGenerator random) {
    if (observed.spec().egress() == null
        || plan instanceof AgentPlan.Leave
        || !(observed.project() instanceof ProjectGate.Open project)) {
      return desired;
    }
    var proxy = proxy(observed);
    boolean isExposed = exposedPods(observed, now).findAny().isPresent();
    for (var object : desired) {
      // A Job that is kept comes from the cache, and cannot change.
      var template =
          PodTemplates.find(object)
              .filter(
                  pod ->
                      object.getMetadata().getUid() == null
                          && RestrictedPods.includes(pod.getMetadata()));
      template.ifPresent(new RestrictedPods(proxy)::restrict);
      if (isExposed && template.isPresent() && object instanceof Deployment deployment) {
        // A rolling update would keep the open pods for as long as the new ones are not ready.
        deployment
            .getSpec()
            .setStrategy(new DeploymentStrategyBuilder().withType("Recreate").build());
      }
    }
    boolean isNeeded =
        isAwake(observed, plan, now)
            || livePods(observed, now).anyMatch(pod -> RestrictedPods.runsProgram(pod.getSpec()));
    var own =
        proxy.desired(
            project.runtimeClassName(), isNeeded ? 1 : 0, GeneratedSecrets.value("", random));
    return Stream.concat(desired.stream(), own.stream()).toList();
  }

  /**
   * Returns the scheduled runs and one-off pods that began without the limits. A migration is never
   * cut off.
   */
  public static List<Job> jobsToStop(Observed observed, Instant now) {
    var exposed = exposedPods(observed, now).toList();
    return observed.jobs().stream()
        .filter(job -> !job.isMarkedForDeletion() && !DataJobs.isReleaseCommand(job))
        .filter(
            job ->
                exposed.stream()
                    .anyMatch(pod -> !pod.isMarkedForDeletion() && Jobs.belongsTo(pod, job)))
        .toList();
  }

  /** Returns a proxy that is no longer wanted, for the plans that prune no Deployments. */
  public static Optional<Deployment> leftover(Observed observed, AgentPlan plan) {
    return Optional.ofNullable(observed.egressProxy())
        .filter(proxy -> observed.spec().egress() == null && !proxy.isMarkedForDeletion())
        .filter(_ -> plan instanceof AgentPlan.Suspend || plan instanceof AgentPlan.Await);
  }

  /** Says why the limits of the spec are not those in effect; empty if they are. */
  public static Optional<Problem> pending(Observed observed, AgentPlan.Run run, Instant now) {
    if (observed.spec().egress() == null) {
      return !run.target().content().isScheduled()
              && observed.podsOf(Labels.COMPONENT_AGENT).stream()
                  .anyMatch(pod -> isRestricted(pod) && PodProblem.isActive(pod))
          ? underway("Replacing the pods that have allowed hosts.")
          : Optional.empty();
    }
    if (exposedPods(observed, now).findAny().isPresent()) {
      return underway(
          "Waiting for the end of pods that began without the allowed hosts, or with a secret that is now hidden.");
    }
    var current = List.of("", proxy(observed).version());
    boolean isOutdated =
        livePods(observed, now)
            .anyMatch(
                pod -> !current.contains(Labels.annotation(pod, ObjectAnnotations.EGRESS_VERSION)));
    boolean isMissing =
        isAwake(observed, run, now)
            && observed.podsOf(PodLabels.COMPONENT_EGRESS).stream()
                .filter(PodProblem::isActive)
                .flatMap(Jobs::containers)
                .noneMatch(container -> Boolean.TRUE.equals(container.getReady()));
    return EgressDiagnosis.of(observed)
        .or(
            () ->
                isOutdated || isMissing
                    ? underway("Starting the egress proxy.")
                    : Optional.empty());
  }

  private static Optional<Problem> underway(String message) {
    return Optional.of(new Problem(AgentReason.ROLLING_OUT, message));
  }

  private static EgressProxy proxy(Observed observed) {
    return new EgressProxy(
        observed.names(),
        observed.settings(),
        observed.spec().egress().hosts(),
        HiddenSecret.of(observed));
  }

  private static boolean isAwake(Observed observed, AgentPlan plan, Instant now) {
    return plan instanceof AgentPlan.Run run
        && !plan.runsNoPods()
        && run.target().content().keepsRunning()
        && !AgentSleep.isAsleep(observed.traffic(), run, now);
  }

  private static Stream<Pod> exposedPods(Observed observed, Instant now) {
    if (observed.spec().egress() == null) {
      return Stream.empty();
    }
    var secrets = HiddenSecret.of(observed);
    return livePods(observed, now)
        .filter(
            pod ->
                RestrictedPods.runsProgram(pod.getSpec())
                    ? !isRestricted(pod)
                        || secrets.stream()
                            .anyMatch(
                                secret ->
                                    Labels.annotation(pod, RestrictedPods.annotation(secret))
                                        .isEmpty())
                    : !isRestricted(pod)
                        && Labels.label(pod, LabelKeys.COMPONENT)
                            .equals(Labels.COMPONENT_FRONTEND));
  }

  private static boolean isRestricted(Pod pod) {
    return Labels.label(pod, LabelKeys.EGRESS).equals(Labels.RESTRICTED);
  }

  /** A pod on a lost node stays listed after its grace period. */
  private static Stream<Pod> livePods(Observed observed, Instant now) {
    return observed.pods().stream()
        .filter(pod -> !DataJobs.hasEnded(pod))
        .filter(
            pod ->
                !pod.isMarkedForDeletion()
                    || now.isBefore(Instant.parse(pod.getMetadata().getDeletionTimestamp())));
  }
}
