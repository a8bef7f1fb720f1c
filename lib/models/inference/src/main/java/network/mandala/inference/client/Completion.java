package network.mandala.inference.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;

/**
 * A model's output. Token counts are negative if the Runner reports none.
 *
 * @param evidence the signed envelopes of an offloaded call; otherwise a missing node
 */
public record Completion(String output, long inputTokens, long outputTokens, JsonNode evidence) {
  public Completion(String output, long inputTokens, long outputTokens) {
    this(output, inputTokens, outputTokens, MissingNode.getInstance());
  }

  @Override
  public String toString() {
    return "Completion[" + inputTokens + ", " + outputTokens + "]";
  }
}
