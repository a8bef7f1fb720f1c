package network.mandala.cli.quote;

import com.fasterxml.jackson.databind.JsonNode;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.http.Json;

/**
 * An agent that somebody thinks of deploying.
 *
 * @param project empty: the file does not say
 * @param fields of its spec, as they are written
 */
record QuotedAgent(String project, String name, JsonNode fields) {

  /**
   * @throws IllegalArgumentException when a field has the wrong form
   */
  AgentSpec spec() {
    return Json.PLAIN.convertValue(fields, AgentSpec.class);
  }
}
