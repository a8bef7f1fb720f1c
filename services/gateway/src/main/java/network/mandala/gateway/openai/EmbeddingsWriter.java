package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Base64;
import network.mandala.gateway.charging.CallCharge;
import network.mandala.http.Json;

/** Writes responses of {@code /v1/embeddings}. Pure. */
final class EmbeddingsWriter {
  private EmbeddingsWriter() {}

  static String write(ModelCall call, JsonNode data, CallCharge settled) {
    var answer = Json.object().put("object", "list");
    var list = answer.putArray("data");
    for (int i = 0; i < data.size(); i++) {
      var vector = data.get(i).path("embedding");
      var item = list.addObject().put("object", "embedding").put("index", i);
      if (call.base64()) {
        item.put("embedding", base64(vector));
      } else {
        item.set("embedding", vector);
      }
    }
    answer.put("model", call.model());
    var usage = CompletionWriter.usage(settled);
    usage.remove("completion_tokens");
    answer.set("usage", usage);
    return answer.toString();
  }

  /** Little-endian 32-bit floats, which SDKs request by default. */
  private static String base64(JsonNode vector) {
    var bytes = ByteBuffer.allocate(Float.BYTES * vector.size()).order(ByteOrder.LITTLE_ENDIAN);
    vector.forEach(number -> bytes.putFloat((float) number.asDouble()));
    return Base64.getEncoder().encodeToString(bytes.array());
  }
}
