package network.mandala.gateway.chat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import network.mandala.http.Json;

/** Reads sampling parameters and stop sequences. */
public final class Sampling {
  private static final int MAX_STOPS = 4;

  private Sampling() {}

  public static ObjectNode read(JsonReader members) {
    var sampling = Json.object();
    members.number("temperature", 0, 2, sampling);
    members.number("top_p", 0, 1, sampling);
    members.number("presence_penalty", -2, 2, sampling);
    members.number("frequency_penalty", -2, 2, sampling);
    var seed = members.get("seed");
    if (!seed.isMissingNode()) {
      if (!seed.isIntegralNumber() || !seed.canConvertToLong()) {
        throw ApiError.invalid("seed", "must be an integer");
      }
      sampling.put("seed", seed.asLong());
    }
    stop(members.get("stop"), sampling);
    return sampling;
  }

  private static void stop(JsonNode stop, ObjectNode sampling) {
    if (stop.isMissingNode()) {
      return;
    }
    var list = sampling.putArray("stop");
    if (stop.isTextual()) {
      list.add(stop.asText());
    } else if (stop.isArray() && stop.size() <= MAX_STOPS) {
      stop.forEach(text -> list.add(text.asText()));
    } else {
      throw ApiError.invalid(
          "stop", "must be a string or an array of at most %d strings".formatted(MAX_STOPS));
    }
  }
}
