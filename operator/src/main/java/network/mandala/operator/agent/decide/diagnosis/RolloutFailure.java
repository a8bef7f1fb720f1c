package network.mandala.operator.agent.decide.diagnosis;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.workload.ReadinessTimeouts;
import network.mandala.operator.reconcile.Problem;

/** Explains a rollback: a release timed out and an older one runs instead. */
public final class RolloutFailure {

  private RolloutFailure() {}

  /** Keeps the message in the status, because the failed pods that explain it are deleted. */
  public static Problem of(Observed observed, Target failed, Target running, Instant now) {
    var prefix = "Release " + failed.id() + " ";
    var reported =
        StatusConditions.find(observed.status().conditions(), AgentCondition.ROLLED_OUT.word())
            .filter(c -> AgentReason.ROLLOUT_TIMED_OUT.word().equals(c.getReason()))
            .map(Condition::getMessage)
            .filter(message -> message.startsWith(prefix));
    return new Problem(
        AgentReason.ROLLOUT_TIMED_OUT,
        reported.orElseGet(() -> prefix + describe(observed, failed, running, now)));
  }

  private static String describe(Observed observed, Target failed, Target running, Instant now) {
    var limit = ReadinessTimeouts.rollout(failed.content(), observed.settings().rolloutTimeout());
    return "did not become ready in %s, so release %s runs again. %s"
        .formatted(
            LateStart.isPreparing(observed, failed) ? "time" : duration(limit.toSeconds()),
            running.id(),
            AgentDiagnosis.of(observed, failed, now)
                .map(Problem::message)
                .orElse("Its pods reported no cause."));
  }

  public static String duration(long seconds) {
    return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
  }
}
