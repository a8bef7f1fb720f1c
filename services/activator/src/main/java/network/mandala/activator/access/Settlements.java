package network.mandala.activator.access;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.time.Clock;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mandala.access.AccessApi;
import network.mandala.access.AccessApi.Charge;
import network.mandala.access.AccessApi.Settle;
import network.mandala.access.AccessApi.Settled;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Tells the bridge what has become of each reservation, until it has heard or the hold has expired.
 * A call is charged only after its answer was sent, unless that takes minutes.
 *
 * <p>An endless stream is charged before its end, or none that outlasts its hold would be paid.
 * Nothing is refunded, because a dead proxy cannot say which streams it had open.
 */
final class Settlements {
  private static final Logger log = LoggerFactory.getLogger(Settlements.class);
  private static final Duration INTERVAL = Duration.ofMillis(500);

  private final Vertx vertx;
  private final Bridge bridge;
  private final Clock clock;

  /** Each has its latest report, so that only one is on its way. */
  private final Map<Reservation, Future<?>> open = new LinkedHashMap<>();

  private volatile boolean draining;

  Settlements(Vertx vertx, Bridge bridge, Clock clock) {
    this.vertx = vertx;
    this.bridge = bridge;
    this.clock = clock;
    vertx.setPeriodic(INTERVAL.toMillis(), _ -> reportDue());
  }

  Reservation add(Reservation reservation) {
    open.put(reservation, Future.succeededFuture());
    return reservation;
  }

  /**
   * Returns the receipt of a call that is to be charged.
   *
   * @throws Refusal if it is too late for that
   */
  String succeed(Reservation reservation, String callId) {
    return reservation
        .succeed(callId, clock.instant())
        .orElseThrow(
            () ->
                Refusal.of(
                    Outcome.FAILED, 504, "The agent answered too late. The call was not charged."));
  }

  /** Never fails. A lone call waits for its money, which its caller may need for the next try. */
  Future<?> fail(Reservation reservation) {
    reservation.fail();
    return reservation.isShared() ? Future.succeededFuture() : report(reservation);
  }

  /** Does nothing for a call without a reservation. */
  void end(Reservation reservation, String callId) {
    if (reservation != null && reservation.end(callId, clock.instant())) {
      report(reservation);
    }
  }

  /** Streams no longer delay charges: minutes of calls would be too many for {@link #settleAll}. */
  void beginDrain() {
    draining = true;
  }

  /** Ends the drain, and completes when the bridge knows all. Calls without a status are free. */
  Future<Void> settleAll() {
    open.keySet().forEach(Reservation::abandon);
    return Future.join(List.copyOf(open.keySet()).stream().map(this::report).toList())
        .compose(
            _ ->
                open.isEmpty()
                    ? Future.succeededFuture()
                    : vertx.timer(INTERVAL.toMillis()).compose(_ -> settleAll()));
  }

  private void reportDue() {
    var now = clock.instant();
    open.keySet().stream().filter(one -> one.isOver(now)).toList().forEach(this::report);
  }

  /** Closes the reservation. Never fails. */
  Future<?> report(Reservation reservation) {
    if (draining) {
      reservation.stopWaitingForAnswers();
    }
    var latest = open.get(reservation);
    var report = reservation.close(clock.instant()).orElse(null);
    if (latest == null || !latest.isComplete() || report == null) {
      return latest == null ? Future.succeededFuture() : latest;
    }
    // Every release of the bridge settles a lone call.
    var sent =
        reservation.isShared()
            ? bridge.report(AccessApi.CHARGE, report)
            : bridge.report(AccessApi.SETTLE, new Settle(report.callId(), report.succeeded() > 0));
    var handled =
        sent.otherwiseEmpty().andThen(reply -> handle(reservation, report, reply.result()));
    open.replace(reservation, handled);
    return handled;
  }

  /**
   * @param reply null: none came
   */
  private void handle(Reservation reservation, Charge report, Settled reply) {
    if (reply != null && reply.refusal() == null) {
      reservation.acknowledge(report);
      if (report.running() == 0) {
        open.remove(reservation);
      }
    } else if (reply != null || reservation.hasExpired(clock.instant())) {
      reservation.abandon();
      open.remove(reservation);
      if (reservation.uncharged() > 0) {
        var call = reservation.call();
        log.warn(
            "{} answered calls of agent {}/{} at {} sat stay unpaid by {}: their hold expired before the bridge could charge them",
            reservation.uncharged(),
            call.target().project(),
            call.target().agent(),
            call.priceSatoshis(),
            reservation.caller());
      }
    }
  }
}
