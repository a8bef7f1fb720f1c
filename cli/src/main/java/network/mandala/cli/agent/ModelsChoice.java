package network.mandala.cli.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import network.mandala.crds.agent.AgentModels;

/**
 * Whether an agent calls models of the installation.
 *
 * @param dailyBudgetSatoshis null: no budget but the project's
 */
record ModelsChoice(boolean wanted, Long dailyBudgetSatoshis) {

  void putInManifest(ObjectNode service) {
    if (fields().isEmpty()) {
      service.put("models", wanted);
    } else {
      service.putPOJO("models", fields());
    }
  }

  /** As an earlier push said it; null: it did not. */
  static ModelsChoice of(AgentModels models) {
    return models == null ? null : new ModelsChoice(true, models.dailyBudgetSatoshis());
  }

  /** {@code spec.models} of the Agent. */
  Map<String, Object> fields() {
    return dailyBudgetSatoshis == null
        ? Map.of()
        : Map.of("dailyBudgetSatoshis", dailyBudgetSatoshis);
  }
}
