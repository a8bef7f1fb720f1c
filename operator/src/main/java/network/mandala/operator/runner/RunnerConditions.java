package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.runner.RunnerCondition;
import network.mandala.crds.runner.RunnerReason;
import network.mandala.crds.runner.SleepPhase;
import network.mandala.crds.runner.SleepStatus;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Problem;
import network.mandala.webhook.rule.QuotaDemand;

/** Computes a runner's conditions from its observed state and plan. Pure. */
final class RunnerConditions {

  private static final Set<RunnerReason> MODEL_REASONS =
      Set.of(
          RunnerReason.DOWNLOADING,
          RunnerReason.DOWNLOAD_FAILED,
          RunnerReason.LOADING,
          RunnerReason.MODEL_NOT_FOUND,
          RunnerReason.MODEL_HASH_MISMATCH,
          RunnerReason.MODEL_INVALID,
          RunnerReason.MODEL_TOO_LARGE);

  private RunnerConditions() {}

  /**
   * @param sleep null unless it may sleep
   * @param fault a failure from applying the plan, or null
   */
  static List<Condition> of(
      Observed observed, RunnerPlan plan, SleepStatus sleep, Problem fault, Instant now) {
    return switch (plan) {
      case RunnerPlan.Leave leave -> unmet(observed, leave.why());
      case RunnerPlan.Fetch fetch -> unmet(observed, fault == null ? fetch.progress() : fault);
      case RunnerPlan.FetchAgain again -> unmet(observed, again.why());
      case RunnerPlan.Stop stop ->
          List.of(
              Conditions.unmet(RunnerCondition.READY, stop.why()),
              Conditions.pending(RunnerCondition.MODEL_READY),
              Conditions.unmet(RunnerCondition.ROLLED_OUT, stop.why()));
      case RunnerPlan.External external ->
          fault == null ? external(external.endpoint()) : unmet(observed, fault);
      case RunnerPlan.Run run -> {
        if (fault != null) {
          yield unmet(observed, fault);
        }
        var release = RunnerDeployment.releaseOf(run.pods());
        if (sleep != null && sleep.phase() != SleepPhase.AWAKE) {
          yield notAwake(observed, sleep, now);
        }
        if (!observed.servesOnly(release)) {
          yield unmet(observed, RunnerDiagnosis.of(observed, release));
        }
        yield serving(
            observed,
            observed.readyOf(release) >= Replicas.of(observed.spec().scaling()).min()
                ? Conditions.met(
                    RunnerCondition.ROLLED_OUT,
                    RunnerReason.SERVING,
                    "All pods run the current spec.")
                : Conditions.unmet(
                    RunnerCondition.ROLLED_OUT,
                    explainQuota(observed, RunnerDiagnosis.of(observed, release))));
      }
    };
  }

  /** Once its release has loaded the model, sleeping and waking leave every condition True. */
  private static List<Condition> notAwake(Observed observed, SleepStatus sleep, Instant now) {
    if (sleep.phase() == SleepPhase.ASLEEP) {
      return sleep.loaded()
          ? onDemand(
              RunnerReason.SLEEPING,
              "Scaled to zero. The next call or job starts a pod and waits for it.")
          : unmet(observed, lastFailure(observed));
    }
    boolean waitsForTurn =
        sleep.phase() == SleepPhase.QUEUED
            || (sleep.phase() == SleepPhase.PENDING
                && observed.turns().offersNodeTo(observed.runner(), now));
    var why =
        waitsForTurn
            ? new Problem(
                RunnerReason.PENDING,
                sleep.phase() == SleepPhase.QUEUED
                    ? "Waiting for its turn, because the project's GPUs are in use."
                    : "Waiting for its turn on a GPU that another Runner holds.")
            : RunnerDiagnosis.of(observed, sleep.release());
    return sleep.loaded() && why.reason().actor() == Actor.NOBODY
        ? onDemand(RunnerReason.WAKING, why.message())
        : unmet(observed, why);
  }

  private static List<Condition> onDemand(RunnerReason reason, String message) {
    return List.of(
        Conditions.met(RunnerCondition.READY, reason, message),
        Conditions.met(RunnerCondition.MODEL_READY, reason, "The model loaded at the last start."),
        Conditions.met(RunnerCondition.ROLLED_OUT, reason, message));
  }

  /** The pod that showed it is gone, so the status keeps it until the next start. */
  private static Problem lastFailure(Observed observed) {
    return StatusConditions.find(observed.status().conditions(), RunnerCondition.ROLLED_OUT.word())
        .flatMap(
            last ->
                ConditionReason.parse(RunnerReason.class, last.getReason())
                    // The message of an exceeded quota would be explained again each time.
                    .filter(it -> it.actor() != Actor.NOBODY && it != RunnerReason.QUOTA_EXCEEDED)
                    .map(reason -> new Problem(reason, last.getMessage())))
        .orElse(
            new Problem(
                RunnerReason.ROLLOUT_TIMED_OUT,
                "No pod became ready in time, so the Runner fell asleep. Check the project's quota, and call the model to try again."));
  }

  private static List<Condition> external(String endpoint) {
    var message = "The gateway sends calls to %s.".formatted(endpoint);
    return List.of(
        Conditions.met(RunnerCondition.READY, RunnerReason.SERVING, message),
        Conditions.met(
            RunnerCondition.MODEL_READY,
            RunnerReason.MODEL_LOADED,
            "The server at spec.endpoint hosts the model."),
        Conditions.met(
            RunnerCondition.ROLLED_OUT,
            RunnerReason.SERVING,
            "An external endpoint needs no pods."));
  }

  private static List<Condition> serving(Observed observed, Condition rolledOut) {
    return List.of(
        Conditions.met(
            RunnerCondition.READY,
            RunnerReason.SERVING,
            "%s answers at %s.".formatted(observed.spec().model().id(), observed.url())),
        Conditions.met(
            RunnerCondition.MODEL_READY, RunnerReason.MODEL_LOADED, "The model is loaded."),
        rolledOut);
  }

  /** Pods of an earlier release may still serve, but they make no condition True. */
  private static List<Condition> unmet(Observed observed, Problem problem) {
    var why = explainQuota(observed, problem);
    var meanwhile = observed.ready() > 0 ? "The existing pods keep serving. " : "";
    return List.of(
        Conditions.unmet(
            RunnerCondition.READY, new Problem(why.reason(), meanwhile + why.message())),
        MODEL_REASONS.contains(why.reason())
            ? Conditions.unmet(RunnerCondition.MODEL_READY, why)
            : Conditions.pending(RunnerCondition.MODEL_READY),
        Conditions.unmet(RunnerCondition.ROLLED_OUT, why));
  }

  private static Problem explainQuota(Observed observed, Problem problem) {
    return problem.reason() == RunnerReason.QUOTA_EXCEEDED
            && observed.project() instanceof ProjectGate.Open project
        ? new Problem(
            problem.reason(),
            QuotaDemand.of(observed.spec()).explain(project.quota(), problem.message()))
        : problem;
  }
}
