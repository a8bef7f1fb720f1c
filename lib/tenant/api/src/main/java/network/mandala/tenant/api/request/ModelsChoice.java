package network.mandala.tenant.api.request;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Map;
import network.mandala.crds.agent.AgentModels;

/**
 * Whether an agent calls models of the installation.
 *
 * @param dailyBudgetSatoshis null: no budget but the project's
 */
public record ModelsChoice(boolean wanted, Long dailyBudgetSatoshis) {

  public void putInManifest(ObjectNode service) {
    if (fields().isEmpty()) {
      service.put("models", wanted);
    } else {
      service.putPOJO("models", fields());
    }
  }

  /** As an earlier push said it; null: it did not. */
  public static ModelsChoice of(AgentModels models) {
    return models == null ? null : new ModelsChoice(true, models.dailyBudgetSatoshis());
  }

  /** {@code spec.models} of the Agent. */
  public Map<String, Object> fields() {
    return dailyBudgetSatoshis == null
        ? Map.of()
        : Map.of("dailyBudgetSatoshis", dailyBudgetSatoshis);
  }
}
