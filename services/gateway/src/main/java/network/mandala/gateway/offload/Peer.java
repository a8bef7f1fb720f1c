package network.mandala.gateway.offload;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.RateLimit;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.inference.RunnerLoad;
import network.mandala.inference.client.Completion;
import network.mandala.inference.client.RunnerFailed;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A peer with its cached status. Thread-safe. */
final class Peer {
  private static final Logger log = LoggerFactory.getLogger(Peer.class);
  private static final Duration CACHE_TTL = Duration.ofSeconds(5);

  private final PeerClient client;
  private final GatewayMetrics metrics;
  private final Clock clock;
  private final RateLimit lines = new RateLimit(Duration.ofMinutes(1));
  private volatile Cached known =
      new Cached(Outcome.ANSWERED, new PeerStatus(RunnerLoad.NONE, true, Map.of()), Instant.MIN);

  /**
   * @param last the cause of the cooldown; {@link Outcome#ANSWERED} if there is none
   */
  private record Cached(Outcome last, PeerStatus announced, Instant until) {}

  Peer(PeerClient client, GatewayMetrics metrics, Clock clock) {
    this.client = client;
    this.metrics = metrics;
    this.clock = clock;
  }

  /** Fetches the status unless it is cached. */
  void refresh() {
    var now = clock.instant();
    if (now.isBefore(known.until())) {
      return;
    }
    try {
      known = new Cached(Outcome.ANSWERED, PeerStatus.parse(client.status()), now.plus(CACHE_TTL));
    } catch (RunnerFailed e) {
      cooldown(Outcome.UNREACHABLE);
    }
  }

  private void cooldown(Outcome why) {
    if (why.cooldown().isPositive()) {
      known = new Cached(why, known.announced(), clock.instant().plus(why.cooldown()));
    }
  }

  double utilization() {
    return known.announced().load().utilization();
  }

  boolean mayTake(InferenceRequest request, ServedModel model, OffloadSettings settings) {
    var current = known;
    var obstacle =
        current.last() == Outcome.ANSWERED
            ? current.announced().obstacle(request, model, settings)
            : Optional.of(current.last());
    obstacle.ifPresent(this::count);
    return obstacle.isEmpty();
  }

  /** Runs a call. A failure starts a cooldown and is rethrown. */
  Completion ask(Function<PeerClient, Completion> call) {
    try {
      var answer = call.apply(client);
      count(Outcome.ANSWERED);
      return answer;
    } catch (RunnerFailed e) {
      var outcome = Outcome.of(e);
      cooldown(outcome);
      count(outcome);
      throw e;
    }
  }

  /** Logs each outcome at most once a minute. */
  private void count(Outcome outcome) {
    metrics.offloaded(client.url().getHost(), outcome.word());
    if (!outcome.advice().isEmpty() && lines.allows(outcome.word(), 1, clock.instant())) {
      log.warn("The peer at {} {}", client.url(), outcome.advice());
    }
  }
}
