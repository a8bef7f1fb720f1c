package network.mandala.network.message;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.p2p.PeerId;

/** Reads and writes the optional members of messages. An absent one is null. */
final class Members {
  private Members() {}

  static List<String> texts(JsonNode array) {
    return array.valueStream().map(JsonNode::asText).toList();
  }

  static ArrayNode array(List<String> texts, int limit) {
    var array = Json.array();
    texts.stream().limit(limit).forEach(array::add);
    return array;
  }

  static Instant time(JsonNode seconds) {
    return seconds.isNumber() ? Instant.ofEpochSecond(seconds.asLong()) : null;
  }

  static Long number(JsonNode number) {
    return number.isNumber() ? number.asLong() : null;
  }

  static PeerId peer(JsonNode text) {
    return text.isTextual() ? new PeerId(text.asText()) : null;
  }

  /** Gossip has no nulls: what is empty is absent. */
  static ObjectNode withoutNulls(ObjectNode object) {
    object.properties().removeIf(member -> member.getValue().isNull());
    return object;
  }
}
