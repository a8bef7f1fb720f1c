package network.mandala.gateway.heartbeat;

import com.fasterxml.jackson.databind.node.ArrayNode;
import java.math.BigDecimal;
import java.util.List;
import network.mandala.crds.runner.JobType;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.http.Json;
import network.mandala.identity.fedai.KeyProfile;

/** The models and prices that are announced to routers. */
public final class Capabilities {
  /** Converts millisatoshis per 1000 tokens to satoshis per token. */
  private static final int SCALE = 6;

  private Capabilities() {}

  /** One entry per model. A latency estimate of 0 is omitted. */
  public static ArrayNode json(
      List<ServedModel> models, KeyProfile profile, int latencyEstimateMs) {
    var capabilities = Json.array();
    for (var model : models) {
      var capability =
          capabilities
              .addObject()
              .put("modelId", model.id())
              .put("contextWindow", model.contextWindow())
              .put("maxTokens", Math.min(model.contextWindow(), model.limits().tokens()));
      var price = model.rates();
      boolean ofTime = price.timeMillisatoshis() > 0;
      capability
          .putObject("pricing")
          .put("unit", ofTime ? "second" : "token")
          .put(
              "inputRate",
              satoshis(ofTime ? price.timeMillisatoshis() : price.inputMillisatoshis()))
          .put("outputRate", satoshis(price.outputMillisatoshis()))
          .put("currency", "SAT");
      if (profile == KeyProfile.SCHNORR && latencyEstimateMs > 0) {
        capability.put("latencyEstimateMs", latencyEstimateMs);
      }
      if (profile == KeyProfile.SCHNORR && !model.jobTypes().isEmpty()) {
        var types = capability.putArray("jobTypes");
        model.jobTypes().stream().map(JobType::name).forEach(types::add);
      }
    }
    return capabilities;
  }

  private static BigDecimal satoshis(long millisatoshisOfThousand) {
    return BigDecimal.valueOf(millisatoshisOfThousand, SCALE).stripTrailingZeros();
  }
}
