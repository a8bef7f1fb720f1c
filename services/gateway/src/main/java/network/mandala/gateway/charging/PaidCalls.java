package network.mandala.gateway.charging;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.function.Supplier;
import network.mandala.crds.runner.Payment;
import network.mandala.gateway.metering.Metering;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.pool.Slot;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.ledger.apikey.ApiKey;
import network.mandala.ledger.apikey.BudgetSpent;
import network.mandala.ledger.hold.InsufficientFunds;

/** Reserves funds and slots for calls. Thread-safe. */
public final class PaidCalls {
  /** How long a hold outlives the runner's timeout. */
  private static final Duration SETTLE_MARGIN = Duration.ofMinutes(1);

  private final String nodeId;

  private final Metering metering;
  private final GatewayMetrics metrics;
  private final Clock clock;
  private final RecentDurations durations = new RecentDurations();

  public PaidCalls(String nodeId, Metering metering, GatewayMetrics metrics, Clock clock) {
    this.nodeId = nodeId;

    this.metering = metering;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Reserves the call's maximum cost from the named project, or refuses with 402. */
  public Payer balance(CostLimits bounds, ServedModel model, String project) {
    try {
      return metering
          .reserve(
              project, bounds.id(), max(bounds, model), clock.instant().plus(holdDuration(model)))
          .orElseThrow(() -> unpaid("the project is not registered in the ledger"));
    } catch (InsufficientFunds e) {
      throw unpaid(
          e.isSpendingLimit()
              ? e.getMessage()
              : "the project needs " + e.missing() + " more: top it up");
    }
  }

  /** The same for an API key, which must also have the budget. */
  public Payer balance(CostLimits bounds, ServedModel model, ApiKey key) {
    var now = clock.instant();
    try {
      return metering.reserve(
          key, bounds.id(), max(bounds, model), now, now.plus(holdDuration(model)));
    } catch (InsufficientFunds e) {
      throw unpaid(
          e.isSpendingLimit()
              ? e.getMessage()
              : "the project %s needs %s more: top it up".formatted(key.project(), e.missing()));
    } catch (BudgetSpent e) {
      throw unpaid(
          "%s. The budget must cover the call's highest possible cost, %d satoshis, which a limit on its output tokens lowers"
              .formatted(e.getMessage(), Math.ceilDiv(max(bounds, model), 1000)));
    }
  }

  private static Refused unpaid(String why) {
    return new Refused(402, "payment-required", List.of(why));
  }

  private static long max(CostLimits bounds, ServedModel model) {
    return model.payment() == Payment.NONE
        ? 0
        : model
            .rates()
            .cost(bounds.maxInputTokens(), bounds.maxOutputTokens(), model.limits().timeout());
  }

  /** How long funds are held. A call may wait for a slot as long as it may run. */
  public static Duration holdDuration(ServedModel model) {
    return model.limits().timeout().multipliedBy(2).plus(SETTLE_MARGIN);
  }

  /** Takes a slot, or releases the funds if that fails. Close the result when the call ends. */
  public PaidCall begin(CostLimits bounds, Payer payer, Supplier<Slot> slot) {
    try {
      return new PaidCall(nodeId, bounds, payer, slot.get(), metering, durations, metrics, clock);
    } catch (RuntimeException e) {
      metering.release(payer, bounds.id());
      throw e;
    }
  }

  /** How long the model's recent calls took; empty before the first. */
  public OptionalLong recentMillis(ServedModel model) {
    return durations.millis(model);
  }
}
