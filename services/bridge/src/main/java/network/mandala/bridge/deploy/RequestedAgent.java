package network.mandala.bridge.deploy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.type.TypeReference;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.Map;
import network.mandala.http.Json;

/**
 * What an accepted upload asks for.
 *
 * @param agent the Agent's name
 * @param content digest of what was uploaded
 * @param spec the fields of the Agent that are written, without any value of a variable
 */
public record RequestedAgent(String agent, String content, Map<String, Object> spec) {
  private static final TypeReference<LinkedHashMap<String, Object>> FIELDS =
      new TypeReference<>() {};

  public RequestedAgent {
    spec = Collections.unmodifiableMap(new LinkedHashMap<>(spec));
  }

  static RequestedAgent parse(String agent, String content, String spec) {
    try {
      return new RequestedAgent(agent, content, Json.PLAIN.readValue(spec, FIELDS));
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("cannot parse the stored spec of a deployment", e);
    }
  }

  String json() {
    return Json.text(spec);
  }
}
