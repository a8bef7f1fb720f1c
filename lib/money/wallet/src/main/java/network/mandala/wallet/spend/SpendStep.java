package network.mandala.wallet.spend;

import java.time.Duration;
import java.util.Optional;
import network.mandala.wallet.chain.BroadcastStatus;

/**
 * Decides a wallet transaction's next state from its broadcast status.
 *
 * <p>A stored transaction never changes, so sending it again is safe. Its inputs are never freed
 * because the network is silent.
 *
 * @param nextCheck when the network is to be asked again; empty: never
 * @param attempts how often the network was asked without a final answer; while it is rejected: how
 *     often it was
 */
@SuppressWarnings("OptionalUsedAsFieldOrParameterType")
record SpendStep(SpendState state, String why, Optional<Duration> nextCheck, int attempts) {
  /** About ten hours: what no miner has taken by then may be replaced. */
  static final int MOST_REJECTIONS = 6;

  private static final Duration SOON = Duration.ofSeconds(5);
  private static final Duration OFTEN = Duration.ofMinutes(1);
  private static final Duration RARELY = Duration.ofMinutes(30);
  private static final Duration REST = Duration.ofMinutes(10);
  private static final Duration MAX_REST = Duration.ofDays(1);
  private static final int MAX_DOUBLINGS = 9;

  static SpendStep of(Spend spend, BroadcastStatus report) {
    return switch (report) {
      case BroadcastStatus.Mined mined -> end(spend, SpendState.MINED, "");
      case BroadcastStatus.Seen seen ->
          next(spend, SpendState.SEEN, "", doubled(OFTEN, spend.attempts()));
      case BroadcastStatus.Contested contested ->
          next(
              spend,
              SpendState.CONTESTED,
              "another transaction spends the same input",
              doubled(OFTEN, spend.attempts()));
      case BroadcastStatus.Rejected rejected -> rejected(spend, rejected.why());
      case BroadcastStatus.Refused refused -> refused(spend, refused.why());
      case BroadcastStatus.Unproven unproven -> refused(spend, unproven.why());
      case BroadcastStatus.Pending pending -> waiting(spend, pending.status());
      case BroadcastStatus.NotKnown notKnown -> waiting(spend, "the network does not know it");
    };
  }

  /** Nothing is known, and nothing changes. */
  static SpendStep silence(Spend spend, String why) {
    boolean rejected = spend.state() == SpendState.REJECTED;
    return new SpendStep(
        spend.state(),
        why,
        Optional.of(afterSilence(spend.attempts())),
        spend.attempts() + (rejected ? 0 : 1));
  }

  /** A transaction that was never broadcast cannot be mined. */
  private static SpendStep refused(Spend spend, String why) {
    return spend.state() == SpendState.SIGNED
        ? end(spend, SpendState.REFUSED, why)
        : rejected(spend, why);
  }

  private static SpendStep rejected(Spend spend, String why) {
    int before = spend.state() == SpendState.REJECTED ? spend.attempts() : 0;
    return before == MOST_REJECTIONS
        ? end(spend, SpendState.REFUSED, why)
        : new SpendStep(SpendState.REJECTED, why, Optional.of(rest(before + 1)), before + 1);
  }

  private static SpendStep waiting(Spend spend, String why) {
    boolean untold = spend.state() == SpendState.SIGNED || spend.state() == SpendState.REJECTED;
    return next(
        spend, untold ? SpendState.SENT : spend.state(), why, afterSilence(spend.attempts()));
  }

  private static SpendStep next(Spend spend, SpendState state, String why, Duration nextCheck) {
    return new SpendStep(state, why, Optional.of(nextCheck), spend.attempts() + 1);
  }

  private static SpendStep end(Spend spend, SpendState state, String why) {
    return new SpendStep(state, why, Optional.empty(), spend.attempts() + 1);
  }

  /** When to check again after no response. */
  static Duration afterSilence(int attempts) {
    return doubled(SOON, attempts);
  }

  /** The backoff of an output after this many refusals. */
  static Duration rest(int refusals) {
    var rest = REST.multipliedBy(1L << Math.min(Math.max(refusals - 1, 0), MAX_DOUBLINGS));
    return rest.compareTo(MAX_REST) > 0 ? MAX_REST : rest;
  }

  private static Duration doubled(Duration first, int attempts) {
    var delay = first.multipliedBy(1L << Math.min(Math.max(attempts, 0), MAX_DOUBLINGS));
    return delay.compareTo(RARELY) > 0 ? RARELY : delay;
  }
}
