package network.mandala.gateway.infer;

import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.function.Consumer;
import network.mandala.gateway.charging.CostLimits;
import network.mandala.gateway.charging.PaidCall;
import network.mandala.gateway.charging.PaidCalls;
import network.mandala.gateway.http.Reply;
import network.mandala.gateway.metering.Payer;
import network.mandala.gateway.offload.Offload;
import network.mandala.gateway.payment.PayableCall;
import network.mandala.gateway.payment.Payments;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.Slot;
import network.mandala.gateway.request.CallerGone;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.gateway.request.Refused;
import network.mandala.gateway.telemetry.CallSpan;
import network.mandala.gateway.telemetry.GatewayMetrics;
import network.mandala.identity.fedai.KeyProfile;
import network.mandala.inference.TokenCounts;
import network.mandala.inference.client.Completion;
import network.mandala.ledger.database.LedgerUnavailable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Handles signed calls: verifies, reserves, runs, charges and signs. Thread-safe. */
public final class Inference {
  private static final Logger log = LoggerFactory.getLogger(Inference.class);

  private final NodeIdentity node;
  private final RequestVerifier verifier;
  private final Pools pools;
  private final PaidCalls calls;
  private final Offload offload;
  private final Payments payments;
  private final GatewayMetrics metrics;
  private final Clock clock;

  public Inference(
      NodeIdentity node,
      RequestVerifier verifier,
      Pools pools,
      Offload offload,
      PaidCalls calls,
      Payments payments,
      GatewayMetrics metrics,
      Clock clock) {
    this.node = node;
    this.verifier = verifier;
    this.pools = pools;
    this.offload = offload;
    this.calls = calls;
    this.payments = payments;
    this.metrics = metrics;
    this.clock = clock;
  }

  private record Ready(InferenceRequest request, PaidCall paid) {}

  /** Returns the signed response as JSON, or throws {@link Refused}. */
  public String infer(String body) {
    var ready = begin(body);
    try (var paid = ready.paid()) {
      return settled(ready, paid.run(runner -> runner.infer(ready.request().completion())));
    } catch (Refused e) {
      throw forProtocolVersion(e);
    }
  }

  /**
   * Admits a streaming call, or throws {@link Refused}. The reply holds a slot until it is sent.
   */
  public Reply stream(String body) {
    var ready = begin(body);
    return new Reply.Flow(events -> stream(ready, events));
  }

  /** The last event is {@code final} or {@code error}. */
  private void stream(Ready ready, Reply.EventSink events) {
    try (var paid = ready.paid()) {
      Consumer<String> deltas =
          delta -> {
            send(events, "chunk", SignedResponse.chunk(ready.request(), delta, paid.pieces()));
            paid.sent(delta);
          };
      try {
        var answer = paid.run(runner -> runner.stream(ready.request().completion(), deltas));
        send(events, "final", settled(ready, answer));
      } catch (CallerGone e) {
        paid.settleWhatWasSent();
      } catch (Refused e) {
        send(events, "error", SignedResponse.error(forProtocolVersion(e).error()));
      } catch (LedgerUnavailable e) {
        log.warn("Cannot charge for a call: {}", e.getMessage());
        send(events, "error", SignedResponse.error("internal-error"));
      }
    } catch (CallerGone e) {
      log.debug("The client disconnected before the end of a stream");
    }
  }

  private static void send(Reply.EventSink events, String name, String json) {
    try {
      events.send(name, json);
    } catch (UncheckedIOException e) {
      throw new CallerGone(e);
    }
  }

  private Ready begin(String body) {
    var call = verifier.admit(body);
    var request = call.request();
    CallSpan.asks(request.requestId(), request.modelId());
    var bounds =
        new CostLimits(
            call.id(),
            request.requestId(),
            call.keyId(),
            request.promptBytes(),
            request.estimatedInputTokens(),
            TokenCounts.atMost(request.promptBytes()),
            request.maxTokens());
    pools.requireAvailable();
    var payer = payer(call, bounds);
    try {
      var paid = calls.begin(bounds, payer, () -> slot(call));
      return new Ready(request, paid);
    } catch (Refused e) {
      throw forProtocolVersion(e);
    }
  }

  private Slot slot(RequestVerifier.Admitted call) {
    try {
      return pools.take(call.model().id(), call.project());
    } catch (Refused e) {
      if (e.status() != 429) {
        throw e;
      }
      return offload.take(call.request(), call.keyId(), call.model());
    }
  }

  /** The two protocol generations use different error codes. */
  private Refused forProtocolVersion(Refused refused) {
    boolean second = node.key().profile() == KeyProfile.SCHNORR;
    return switch (refused.error()) {
      case "capacity-exhausted" -> second ? new Refused(503, "offload-unavailable") : refused;
      case "runner-timeout" -> second ? refused : new Refused(500, "internal-error");
      default -> refused;
    };
  }

  private Payer payer(RequestVerifier.Admitted call, CostLimits bounds) {
    return switch (call.model().payment()) {
      case NONE -> new Payer.Nobody();
      case RECEIPT -> receipt(call);
      case BALANCE ->
          call.project()
              .map(name -> calls.balance(bounds, call.model(), name))
              .orElseGet(() -> payments.isRequired() ? receipt(call) : new Payer.Nobody());
    };
  }

  private Payer receipt(RequestVerifier.Admitted call) {
    var request = call.request();
    var model = call.model();
    try {
      long price =
          model
              .rates()
              .satoshis(
                  request.estimatedInputTokens(), request.maxTokens(), model.limits().timeout());
      var payable = new PayableCall(call.id(), call.keyId(), call.nonce(), request);
      return payments.take(
          payable, Math.max(1, price), clock.instant(), PaidCalls.holdDuration(model));
    } catch (Refused e) {
      metrics.receiptFailed();
      throw e;
    }
  }

  /** Charges before signing, so that every response is in the ledger. */
  private String settled(Ready ready, Completion answer) {
    var output = answer.output();
    var settled =
        ready
            .paid()
            .settle(
                answer.inputTokens(),
                answer.outputTokens(),
                TokenCounts.estimate(output),
                output.getBytes(StandardCharsets.UTF_8).length);
    return SignedResponse.json(
        node, ready.request(), answer, settled.usage(), settled.millisatoshis(), clock.instant());
  }
}
