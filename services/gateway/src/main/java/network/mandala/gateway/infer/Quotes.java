package network.mandala.gateway.infer;

import java.time.Clock;
import java.time.Duration;
import java.util.OptionalLong;
import java.util.function.Function;
import network.mandala.gateway.payment.Payments;
import network.mandala.gateway.pool.Pools;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.http.Json;
import network.mandala.identity.fedai.Envelope;
import network.mandala.inference.client.Estimate;

/** Answers POST /quote with a signed price and latency estimate. Thread-safe. */
public final class Quotes {
  private static final Duration VALIDITY = Duration.ofSeconds(60);

  /** What fed-ai assumes when nothing is known. */
  private static final long FALLBACK_MILLIS = 50;

  private final NodeIdentity node;
  private final RequestVerifier verifier;
  private final Pools pools;
  private final Payments payments;
  private final Function<ServedModel, OptionalLong> measuredMillis;
  private final Clock clock;

  /**
   * @param measuredMillis the duration of recent calls, for runners that give no estimate
   */
  public Quotes(
      NodeIdentity node,
      RequestVerifier verifier,
      Pools pools,
      Payments payments,
      Function<ServedModel, OptionalLong> measuredMillis,
      Clock clock) {
    this.node = node;
    this.verifier = verifier;
    this.pools = pools;
    this.payments = payments;
    this.measuredMillis = measuredMillis;
    this.clock = clock;
  }

  /** Returns the signed quote as JSON, or throws {@link Refused}. */
  public String quote(String body) {
    var asked = verifier.admitQuote(body);
    pools.requireAvailable();
    var request = asked.request();
    long latency =
        pools
            .estimate(request.completion(), asked.project())
            .map(Estimate::latencyMillis)
            .orElseGet(() -> measuredMillis.apply(asked.model()).orElse(FALLBACK_MILLIS));
    var now = clock.instant();
    var quote =
        Json.object()
            .put("requestId", request.requestId())
            .put("modelId", request.modelId())
            .put("nodeId", node.id())
            .put("latencyEstimateMs", latency)
            .put("expiresAtMs", now.plus(VALIDITY).toEpochMilli());
    long price = satoshis(asked, latency);
    // To routers, SAT means Bitcoin.
    quote.putObject("price").put("total", payments.btcSatoshis(price)).put("currency", "SAT");
    var envelope =
        Envelope.sign(
            quote.toString(), asked.nonce(), now.toEpochMilli(), node.keyId(), node.key());
    return "{\"quote\":%s}".formatted(envelope.json());
  }

  /** A receipt must cover the longest call; a balance is charged for what is used. */
  private long satoshis(RequestVerifier.AdmittedQuote asked, long latencyMillis) {
    var model = asked.model();
    var request = asked.request();
    var rates = model.rates();
    long ofReceipt =
        Math.max(
            1,
            rates.satoshis(request.inputTokens(), request.maxTokens(), model.limits().timeout()));
    return switch (model.payment()) {
      case NONE -> 0;
      case RECEIPT -> ofReceipt;
      case BALANCE ->
          asked.project().isPresent()
              ? rates.satoshis(
                  request.inputTokens(),
                  request.completion().maxTokens(),
                  Duration.ofMillis(latencyMillis))
              : payments.isRequired() ? ofReceipt : 0;
    };
  }
}
