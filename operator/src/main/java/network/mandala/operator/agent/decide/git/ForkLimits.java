package network.mandala.operator.agent.decide.git;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/** Takes from a planned spec what would let a fork spend more than the defaults. Pure. */
public final class ForkLimits {
  private ForkLimits() {}

  public static void apply(ObjectNode spec) {
    spec.remove(List.of("models", "resources", "scaling"));
    spec.path("databases").forEach(database -> ((ObjectNode) database).removeAll());
    // Without a size a volume has 10Gi, so a smaller one stays.
    if (spec.get("storage") instanceof ObjectNode storage
        && !storage.path("size").asText().matches("[1-9]Gi")) {
      storage.remove("size");
    }
  }
}
