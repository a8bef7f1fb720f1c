package network.mandala.operator.agent.decide.plan;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Earnings;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;

/** Earned against spent, for an agent with a price. Both are from its bill. */
public final class AgentEarnings {

  private static final Duration INTERVAL = Duration.ofMinutes(5);

  private AgentEarnings() {}

  /** Also when its pods change, since the status is written then anyway. */
  public static boolean isDue(Agent agent, Deployment deployment, Instant now) {
    if (agent.getSpec().price() == null) {
      return false;
    }
    var status = agent.getStatus();
    var pods = deployment == null ? null : deployment.getStatus();
    return status == null
        || status.earnings() == null
        || !now.isBefore(Instant.parse(status.earnings().updatedAt()).plus(INTERVAL))
        || LiveDeployment.orZero(status.replicas())
            != (pods == null ? 0 : LiveDeployment.orZero(pods.getReplicas()));
  }

  public static Optional<Duration> untilDue(Observed observed, Instant now) {
    if (observed.spec().price() == null) {
      return Optional.empty();
    }
    return Optional.ofNullable(of(observed, now))
        .map(it -> Duration.between(now, Instant.parse(it.updatedAt()).plus(INTERVAL)))
        .filter(Duration::isPositive)
        .or(() -> Optional.of(Duration.ofMinutes(1)));
  }

  public static YearMonth month(Instant now) {
    return YearMonth.from(now.atOffset(ZoneOffset.UTC));
  }

  /** Null without a price, and until the ledger was read. */
  public static Earnings of(Observed observed, Instant now) {
    if (observed.spec().price() == null) {
      return null;
    }
    var figures = observed.access().month();
    if (figures == null) {
      return observed.status().earnings();
    }
    var at = now.truncatedTo(ChronoUnit.SECONDS);

    return new Earnings(
        month(now).toString(),
        figures.calls(),
        figures.earnedSatoshis(),
        figures.spentSatoshis(),
        Math.multiplyExact(figures.hostingSatoshis(), 1000),
        at.toString());
  }
}
