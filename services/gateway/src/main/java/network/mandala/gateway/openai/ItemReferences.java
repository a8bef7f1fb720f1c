package network.mandala.gateway.openai;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import network.mandala.gateway.chat.ApiError;
import network.mandala.gateway.chat.JsonReader;
import network.mandala.http.Json;

/**
 * Serves clients that send back only the IDs of earlier output, although nothing is stored. Their
 * responses end with an empty reasoning item, whose ID holds the other items. An item's own ID
 * cannot hold it, because a stream names that ID before the text exists. Pure.
 */
final class ItemReferences {
  private static final String PREFIX = "rs_items_";

  private ItemReferences() {}

  /** Whether the client is the Vercel AI SDK, which does so by default. */
  static boolean areSentBy(String userAgent) {
    return userAgent.contains("ai-sdk") || userAgent.startsWith("ai/");
  }

  /** The item that holds the output, if any needs it. Function calls always come back whole. */
  static Optional<ObjectNode> carrier(JsonNode output) {
    var items = Json.array();
    output
        .valueStream()
        .filter(item -> !item.path("type").asText().equals("function_call"))
        .forEach(items::add);
    if (items.isEmpty()) {
      return Optional.empty();
    }
    var id = PREFIX + Base64.getUrlEncoder().withoutPadding().encodeToString(Json.bytes(items));
    var carrier = Json.object().put("id", id).put("type", "reasoning");
    carrier.putArray("summary");
    return Optional.of(carrier);
  }

  /** The items that the input carries, by their IDs. Together they have the limits of a body. */
  static Map<String, JsonNode> carried(JsonNode input) {
    var outputs = new StringJoiner(",", "{\"outputs\":[", "]}");
    for (var item : input) {
      var id = item.path("id").asText();
      if (id.startsWith(PREFIX)) {
        outputs.add(decode(id.substring(PREFIX.length())));
      }
    }
    var items = new HashMap<String, JsonNode>();
    for (var output :
        JsonReader.parse(outputs.toString(), ItemReferences::changed).get("outputs")) {
      output.forEach(carried -> items.put(carried.path("id").asText(), carried));
    }
    return items;
  }

  private static String decode(String base64) {
    try {
      return new String(Base64.getUrlDecoder().decode(base64), StandardCharsets.UTF_8);
    } catch (IllegalArgumentException e) {
      throw changed();
    }
  }

  private static ApiError changed() {
    return ApiError.invalid("input", "has an item whose ID was changed");
  }
}
