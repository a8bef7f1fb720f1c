package network.mandala.operator.agent.plan;

import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.time.YearMonth;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import network.mandala.accounting.usage.Meter;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Earnings;
import network.mandala.operator.agent.observed.LiveDeployment;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.project.ProjectGate;
import network.mandala.pricing.PricingContext;
import network.mandala.pricing.Quote;

/**
 * Earned against spent, for an agent with a price. The ledger charges hosting by project, so the
 * agent's part is added up here, from the time for which it had pods.
 */
public final class AgentEarnings {

  private static final Duration INTERVAL = Duration.ofMinutes(5);
  private static final BigInteger MOST = BigInteger.valueOf(Long.MAX_VALUE / 2);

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

  static Optional<Duration> untilDue(Observed observed, Instant now) {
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
    long hosting = hostingMillisatoshis(observed, at);
    return new Earnings(
        month(now).toString(),
        figures.calls(),
        figures.earnedSatoshis(),
        Math.ceilDiv(hosting + figures.modelsMillisatoshis(), 1000),
        hosting,
        at.toString());
  }

  private static long hostingMillisatoshis(Observed observed, Instant now) {
    var before = observed.status().earnings();
    if (before == null) {
      return 0;
    }
    boolean sameMonth = before.month().equals(month(now).toString());
    var since =
        sameMonth
            ? Instant.parse(before.updatedAt())
            : month(now).atDay(1).atStartOfDay().toInstant(ZoneOffset.UTC);
    return millisatoshisPerHour(observed)
        .multiply(BigInteger.valueOf(Math.max(0, since.until(now, ChronoUnit.SECONDS))))
        .divide(BigInteger.valueOf(3600))
        .add(BigInteger.valueOf(sameMonth ? before.hostingMillisatoshis() : 0))
        .min(MOST)
        .longValueExact();
  }

  /** With the pods that the status has recorded, each using what it is guaranteed. */
  private static BigInteger millisatoshisPerHour(Observed observed) {
    if (observed.prices() == null) {
      return BigInteger.ZERO;
    }
    var scaling = observed.spec().scaling();
    int quoted = Math.max(1, scaling.replicas() == null ? scaling.min() : scaling.replicas());
    int pods = LiveDeployment.orZero(observed.status().replicas());
    boolean stopped =
        observed.project() instanceof ProjectGate.Open open && open.funds().isSuspended();
    var awake = new PricingContext(false, CostEstimate.pricingContext(observed).confidential());
    var sum = BigInteger.ZERO;
    for (var line : Quote.of(observed.name(), observed.spec(), observed.prices(), awake).lines()) {
      var cost = BigInteger.valueOf(line.perHourMin().value());
      if (line.part().equals("pods")) {
        sum = sum.add(cost.multiply(BigInteger.valueOf(pods)).divide(BigInteger.valueOf(quoted)));
      } else if (!stopped || line.item().meter() == Meter.DISK) {
        sum = sum.add(cost);
      }
    }
    return sum;
  }
}
