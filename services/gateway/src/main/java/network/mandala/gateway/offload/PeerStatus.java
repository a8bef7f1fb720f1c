package network.mandala.gateway.offload;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.gateway.request.InferenceRequest;
import network.mandala.inference.Rates;
import network.mandala.inference.RunnerLoad;

/**
 * A peer's /status.
 *
 * @param silent whether it announces no models, as older peers do
 */
record PeerStatus(RunnerLoad load, boolean silent, Map<String, Rates> prices) {
  /** Converts satoshis per token to millisatoshis per 1000 tokens. */
  private static final double SCALE = 1e6;

  /** Caps announced prices, so that costs cannot overflow. */
  private static final double HIGHEST = 1e12;

  static PeerStatus parse(JsonNode status) {
    var capacity = status.path("capacity");
    int max = capacity.path("maxConcurrent").asInt();
    var capabilities = status.path("capabilities");
    var prices = new HashMap<String, Rates>();
    capabilities.forEach(
        model -> prices.put(model.path("modelId").asText(), rates(model.path("pricing"))));
    return new PeerStatus(
        new RunnerLoad(capacity.path("currentLoad").asInt(), max),
        !capabilities.isArray(),
        Map.copyOf(prices));
  }

  private static Rates rates(JsonNode pricing) {
    long input = rate(pricing.path("inputRate"));
    long output = rate(pricing.path("outputRate"));
    return pricing.path("unit").asText().equals("second")
        ? new Rates(0, output, input)
        : Rates.ofTokens(input, output);
  }

  private static long rate(JsonNode satoshis) {
    return Math.round(Math.clamp(satoshis.asDouble() * SCALE, 0, HIGHEST));
  }

  /** Why the peer cannot take the call; empty if it can. */
  Optional<Outcome> obstacle(
      InferenceRequest request, ServedModel model, OffloadSettings settings) {
    if (silent ? !settings.models().contains(model.id()) : !prices.containsKey(model.id())) {
      return Optional.of(Outcome.NO_MODEL);
    }
    if (!settings.anyPrice()
        && cost(prices.getOrDefault(model.id(), Rates.FREE), request, model)
            > cost(model.rates(), request, model)) {
      return Optional.of(Outcome.TOO_EXPENSIVE);
    }
    return load.freeSlots() == 0 ? Optional.of(Outcome.FULL) : Optional.empty();
  }

  private static long cost(Rates rates, InferenceRequest request, ServedModel model) {
    return rates.cost(
        request.estimatedInputTokens(), request.maxTokens(), model.limits().timeout());
  }
}
