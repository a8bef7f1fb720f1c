package network.mandala.operator.agent.decide.status;

import static network.mandala.operator.reconcile.Conditions.met;
import static network.mandala.operator.reconcile.Conditions.unmet;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ContainerStateTerminated;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.RunResult;
import network.mandala.crds.agent.Schedule;
import network.mandala.crds.agent.ScheduleStatus;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.diagnosis.EvictionDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.PodDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.QuotaDiagnosis;
import network.mandala.operator.agent.decide.diagnosis.Redaction;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.Schedules;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.reconcile.Eviction;
import network.mandala.operator.reconcile.Jobs;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.LastLines;
import network.mandala.operator.reconcile.PodProblem;
import network.mandala.operator.reconcile.Problem;

/** The status of a scheduled agent's runs, from its Jobs and their pods. */
public final class ScheduledRuns {

  private static final String JOB_OF_POD = "batch.kubernetes.io/job-name";
  private static final DateTimeFormatter LOCAL = DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm");

  private ScheduledRuns() {}

  public static List<Job> active(Observed observed) {
    return jobs(observed).stream().filter(job -> result(job) == RunResult.RUNNING).toList();
  }

  private static List<Job> jobs(Observed observed) {
    return observed.jobs().stream()
        .filter(
            job ->
                Labels.COMPONENT_AGENT.equals(
                    job.getMetadata().getLabels().get(LabelKeys.COMPONENT)))
        .toList();
  }

  private static Optional<Job> last(Observed observed) {
    return jobs(observed).stream()
        .max(Comparator.comparing((Job job) -> job.getMetadata().getCreationTimestamp()));
  }

  private static RunResult result(Job job) {
    return Jobs.hasCondition(job, "Complete")
        ? RunResult.SUCCEEDED
        : Jobs.hasCondition(job, "Failed") ? RunResult.FAILED : RunResult.RUNNING;
  }

  /**
   * Null for an agent without a schedule. The last result outlives its Job.
   *
   * @param target null when no release has run
   */
  static ScheduleStatus status(Observed observed, AgentPlan plan, Target target, Instant now) {
    if (plan instanceof AgentPlan.Leave) {
      return observed.status().schedule();
    }
    if (target == null || !target.content().isScheduled()) {
      return null;
    }
    var next =
        plan instanceof AgentPlan.Run ? Schedules.next(target.content().schedule(), now) : null;
    var before = observed.status().schedule();
    var last = last(observed);
    return new ScheduleStatus(
        last.map(job -> job.getMetadata().getCreationTimestamp())
            .orElse(before == null ? null : before.lastRunAt()),
        last.map(ScheduledRuns::result).orElse(before == null ? null : ended(before.lastResult())),
        Objects.toString(next, null));
  }

  /** Of a run whose Job is gone. */
  private static RunResult ended(RunResult before) {
    return before == RunResult.RUNNING ? RunResult.STOPPED : before;
  }

  /** A failed run does not stop the schedule, so the agent stays ready. */
  static Condition condition(Observed observed, Target target, Instant now) {
    if (!observed.scheduledRelease().equals(target.id())) {
      return unmet(
          AgentCondition.ROLLED_OUT,
          new Problem(
              AgentReason.ROLLING_OUT, "Release %s is being rolled out.".formatted(target.id())));
    }
    var last = last(observed);
    var obstacle = last.flatMap(job -> obstacle(observed, target, job, now));
    if (obstacle.isPresent()) {
      return unmet(AgentCondition.ROLLED_OUT, obstacle.get());
    }
    var schedule = target.content().schedule();
    var next = "Next run at %s.".formatted(localTime(Schedules.next(schedule, now), schedule));
    var result = last.map(ScheduledRuns::result).orElse(null);
    return switch (result) {
      case null -> met(AgentCondition.ROLLED_OUT, AgentReason.SCHEDULED, next);
      case FAILED -> {
        var failure =
            " The last run, at %s, failed. %s"
                .formatted(begin(last.get(), schedule), failure(observed, target, last.get()));
        yield met(
            AgentCondition.ROLLED_OUT,
            AgentReason.RUN_FAILED,
            next + Redaction.of(observed).apply(failure));
      }
      case RUNNING ->
          met(
              AgentCondition.ROLLED_OUT,
              AgentReason.SCHEDULED,
              "%s A run has been active since %s.".formatted(next, begin(last.get(), schedule)));
      case SUCCEEDED, STOPPED ->
          met(
              AgentCondition.ROLLED_OUT,
              AgentReason.SCHEDULED,
              "%s The last run, at %s, succeeded.".formatted(next, begin(last.get(), schedule)));
    };
  }

  /** Why a run that is due does not begin. */
  private static Optional<Problem> obstacle(
      Observed observed, Target target, Job job, Instant now) {
    if (result(job) != RunResult.RUNNING) {
      return Optional.empty();
    }
    var pods = pods(observed, job);
    if (pods.isEmpty()) {
      return QuotaDiagnosis.ofRun(observed);
    }
    var waiting =
        pods.stream()
            .filter(pod -> pod.getStatus() != null && "Pending".equals(pod.getStatus().getPhase()))
            .toList();
    return PodDiagnosis.of(
            waiting,
            target.content(),
            observed.settings().registryHost(),
            observed.settings().rolloutTimeout(),
            now)
        .map(Redaction.of(observed)::apply);
  }

  private static String failure(Observed observed, Target target, Job job) {
    return pods(observed, job).stream()
        .filter(pod -> pod.getStatus() != null)
        .flatMap(pod -> failure(target, pod).stream())
        .findFirst()
        .orElse("Its pod was deleted, so the cause is unknown.");
  }

  private static Optional<String> failure(Target target, Pod pod) {
    return Eviction.of(pod)
        .map(eviction -> EvictionDiagnosis.explain(eviction).message())
        .or(
            () ->
                PodProblem.findNetworkError(pod)
                    .map(
                        error ->
                            "It did not start, through a fault of the provider: "
                                + error.message()))
        .or(
            () ->
                pod.getStatus().getContainerStatuses().stream()
                    .flatMap(status -> Jobs.terminated(status).stream())
                    .map(end -> failure(target, end))
                    .findFirst());
  }

  private static String failure(Target target, ContainerStateTerminated end) {
    return "OOMKilled".equals(end.getReason())
        ? PodDiagnosis.outOfMemory(target.content()).message()
        : "The program ended with exit code %d.%s"
            .formatted(end.getExitCode(), LastLines.of(end.getMessage()));
  }

  private static List<Pod> pods(Observed observed, Job job) {
    return observed.podsOf(Labels.COMPONENT_AGENT).stream()
        .filter(
            pod ->
                job.getMetadata().getName().equals(pod.getMetadata().getLabels().get(JOB_OF_POD)))
        .toList();
  }

  private static String begin(Job job, Schedule schedule) {
    return localTime(Instant.parse(job.getMetadata().getCreationTimestamp()), schedule);
  }

  private static String localTime(Instant time, Schedule schedule) {
    return LOCAL.format(time.atZone(ZoneId.of(schedule.timeZone()))) + " " + schedule.timeZone();
  }
}
