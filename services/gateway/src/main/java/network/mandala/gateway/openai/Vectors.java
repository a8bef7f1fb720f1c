package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.gateway.charging.CallCharge;
import network.mandala.gateway.charging.PaidCall;
import network.mandala.http.Json;
import network.mandala.inference.client.ModelBackend;
import network.mandala.inference.client.RunnerFailed;

/** A runner's embeddings, in input order. {@code tokens} is negative if unreported. */
record Vectors(ArrayNode data, long tokens) {
  /** The batch size that every runner accepts. */
  private static final int AT_ONCE = 256;

  static Vectors ask(ModelBackend runner, ModelCall call) {
    var texts = call.texts();
    var data = JsonNodeFactory.instance.arrayNode(texts.size());
    long tokens = 0;
    for (int from = 0; from < texts.size(); from += AT_ONCE) {
      var some = texts.subList(from, Math.min(texts.size(), from + AT_ONCE));
      var answer = runner.ask(call.endpoint().runnerPath(), body(call, some));
      data.addAll(whole(answer.path("data"), some.size()));
      long read = answer.path("usage").path("prompt_tokens").asLong(-1);
      tokens = read < 0 || tokens < 0 ? -1 : tokens + read;
    }
    return new Vectors(data, tokens);
  }

  private static ObjectNode body(ModelCall call, List<String> texts) {
    var body = Json.object();
    body.setAll(call.body());
    texts.forEach(body.putArray("input")::add);
    return body;
  }

  private static ArrayNode whole(JsonNode data, int texts) {
    boolean whole = data.size() == texts;
    for (var item : data) {
      whole &= item.path("embedding").isArray();
    }
    if (!whole || !(data instanceof ArrayNode vectors)) {
      throw RunnerFailed.because("the runner did not return a vector for each text");
    }
    return vectors;
  }

  CallCharge settle(PaidCall call) {
    long bytes =
        data.isEmpty()
            ? 0
            : (long) data.size() * data.get(0).path("embedding").size() * Float.BYTES;
    return call.settle(tokens, 0, 0, bytes);
  }
}
