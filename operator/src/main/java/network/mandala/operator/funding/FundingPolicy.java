package network.mandala.operator.funding;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.format.Formats;
import network.mandala.crds.project.Funding;
import network.mandala.operator.config.FundingSettings;

/**
 * Decides when a project is suspended and resumed. The two thresholds differ, so a balance near one
 * of them does not cause flapping.
 *
 * <p>A daily limit leaves {@code Funded} true, so the time at that limit never counts toward
 * deleting volumes.
 *
 * @param terms of the project
 * @param settings of the provider
 * @param reclaimFrom see {@link ReclaimPeriod}
 * @param suspendFrom no suspension begins before it
 */
public record FundingPolicy(
    Funding terms, FundingSettings settings, Instant reclaimFrom, Instant suspendFrom) {

  private static final long MAX_SATOSHIS = 2_100_000_000_000_000L;
  private static final int SECONDS_PER_HOUR = 3600;
  private static final int HOURS_PER_DAY = 24;

  /** A low project recovers at 5/4 of the low runway. */
  private static final int CLEAR_OF_LOW_NUMERATOR = 5;

  private static final int CLEAR_OF_LOW_DENOMINATOR = 4;

  /** For a project that was never restored. */
  public FundingPolicy(Funding terms, FundingSettings settings, Instant reclaimFrom) {
    this(terms, settings, reclaimFrom, Instant.EPOCH);
  }

  /** For a project that was never blocked. */
  public FundingPolicy(Funding terms, FundingSettings settings) {
    this(terms, settings, Instant.EPOCH);
  }

  /**
   * @param suspendedSince null unless it is suspended
   */
  FundingState next(
      FundingState before, Instant suspendedSince, LedgerBalance balance, Instant now) {
    if (before.isSuspended()) {
      if (balance.satoshis() >= resumesAt()) {
        return withMoney(before, balance);
      }
      // Deleted volumes stay deleted, even if the terms change.
      return before == FundingState.RECLAIMED
              || reclaimsAt(suspendedSince).filter(at -> !now.isBefore(at)).isPresent()
          ? FundingState.RECLAIMED
          : FundingState.SUSPENDED;
    }
    if (balance.satoshis() < terms.suspendBelowSatoshis()) {
      return now.isBefore(suspendFrom) ? inDebt(balance) : FundingState.SUSPENDED;
    }
    return withMoney(before, balance);
  }

  private static FundingState inDebt(LedgerBalance balance) {
    return balance.reachedLimit() == null ? FundingState.LOW : FundingState.LIMITED;
  }

  private FundingState withMoney(FundingState before, LedgerBalance balance) {
    if (balance.reachedLimit() != null) {
      return FundingState.LIMITED;
    }
    return isLow(before, balance) ? FundingState.LOW : FundingState.FUNDED;
  }

  /** The balance at which a suspended project resumes. */
  long resumesAt() {
    return Math.max(
        Math.min(MAX_SATOSHIS, terms.suspendBelowSatoshis() + settings.resumeMargin()),
        settings.minimumBalance());
  }

  /** When the volumes of a suspended project are deleted; empty: never. */
  Optional<Instant> reclaimsAt(Instant suspendedSince) {
    return Optional.ofNullable(terms.reclaimAfter())
        .filter(_ -> !reclaimFrom.equals(ReclaimPeriod.NEVER))
        .map(Formats::duration)
        .map(
            period ->
                (suspendedSince.isAfter(reclaimFrom) ? suspendedSince : reclaimFrom).plus(period));
  }

  /** Decides by runway, where that is known. */
  private boolean isLow(FundingState before, LedgerBalance balance) {
    if (settings.lowRunway().isZero()) {
      return isBelowLastAlert(balance);
    }
    // Usage varies between windows, so recovering takes a margin.
    var limit =
        before == FundingState.LOW
            ? settings
                .lowRunway()
                .multipliedBy(CLEAR_OF_LOW_NUMERATOR)
                .dividedBy(CLEAR_OF_LOW_DENOMINATOR)
            : settings.lowRunway();
    if (runwayWithCalls(balance).filter(runway -> runway.compareTo(limit) < 0).isPresent()) {
      return true;
    }
    return runway(balance).isEmpty() && isLowWithoutUsage(balance);
  }

  /** Calls come in bursts, so they count with a whole day's sum and not with their last hour. */
  private Optional<Duration> runwayWithCalls(LedgerBalance balance) {
    long perHour =
        Objects.requireNonNullElse(balance.perHour(), 0L)
            + Math.ceilDiv(balance.callsPerDay(), HOURS_PER_DAY);
    return runway(new LedgerBalance(balance.satoshis(), perHour, balance.asOf()));
  }

  /** The standard alerts say nothing of what this project needs, so only chosen ones count. */
  private boolean isLowWithoutUsage(LedgerBalance balance) {
    return terms.alertsAtSatoshis().equals(Funding.standard().alertsAtSatoshis())
        ? balance.satoshis() < resumesAt()
        : isBelowLastAlert(balance);
  }

  /** Compares with the lowest alert above the suspension threshold, if there is one. */
  private boolean isBelowLastAlert(LedgerBalance balance) {
    return terms.alertsAtSatoshis().stream()
        .filter(alert -> alert > terms.suspendBelowSatoshis())
        .min(Long::compare)
        .filter(alert -> balance.satoshis() < alert)
        .isPresent();
  }

  /** Time until suspension by hosting alone; empty if unknown or unlimited. */
  Optional<Duration> runway(LedgerBalance balance) {
    if (balance.perHour() == null || balance.perHour() <= 0) {
      return Optional.empty();
    }
    var left = Math.max(0, balance.satoshis() - terms.suspendBelowSatoshis());
    return Optional.of(lasts(left, balance.perHour()));
  }

  /** How long an amount lasts at an hourly rate, in whole seconds, up to 1,000 years. */
  static Duration lasts(long satoshis, long perHour) {
    var seconds =
        BigInteger.valueOf(satoshis)
            .multiply(BigInteger.valueOf(SECONDS_PER_HOUR))
            .divide(BigInteger.valueOf(perHour));
    return Duration.ofSeconds(
        seconds.min(BigInteger.valueOf(Duration.ofDays(365_000).toSeconds())).longValueExact());
  }

  /** Rounds down to one unit: 12d, 3h, 40m. */
  static String format(Duration duration) {
    if (duration.toDays() >= 2) {
      return duration.toDays() + "d";
    }
    if (duration.toHours() >= 2) {
      return duration.toHours() + "h";
    }
    return duration.toMinutes() >= 1 ? duration.toMinutes() + "m" : "0m";
  }
}
