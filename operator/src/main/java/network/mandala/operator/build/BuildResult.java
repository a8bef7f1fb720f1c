package network.mandala.operator.build;

import com.fasterxml.jackson.core.JsonProcessingException;
import java.util.Optional;
import network.mandala.http.Json;

/** The termination message of a build step. */
sealed interface BuildResult {

  /**
   * @param image by digest
   * @param site image of the static site, by digest; empty when the step has made none
   */
  record Image(String image, String site) implements BuildResult {}

  /**
   * @param reason the builder's reason, usually an AgentReason
   * @param outage whether the builder has confirmed that the provider is at fault
   */
  record Failure(String reason, String message, boolean outage) implements BuildResult {}

  /** Empty when it is not the JSON of the builder: the text of another program, or cut off. */
  static Optional<BuildResult> parse(String terminationMessage) {
    if (terminationMessage == null || !terminationMessage.startsWith("{")) {
      return Optional.empty();
    }
    try {
      var tree = Json.PLAIN.readTree(terminationMessage);
      if (tree.path("image").isTextual()) {
        return Optional.of(new Image(tree.path("image").textValue(), tree.path("site").asText("")));
      }
      if (tree.path("reason").isTextual() && tree.path("message").isTextual()) {
        return Optional.of(
            new Failure(
                tree.path("reason").textValue(),
                tree.path("message").textValue(),
                tree.path("outage").asBoolean()));
      }
      return Optional.empty();
    } catch (JsonProcessingException notOurs) {
      return Optional.empty();
    }
  }
}
