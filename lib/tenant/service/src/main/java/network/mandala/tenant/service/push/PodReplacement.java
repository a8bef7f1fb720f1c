package network.mandala.tenant.service.push;

import java.util.List;
import java.util.Map;
import network.mandala.agent.spec.NightlyBackups;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.http.Json;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Push;

/** Foresees whether a push replaces an agent's pods. In doubt it does. Pure. */
public final class PodReplacement {
  private PodReplacement() {}

  /** Nobody can compare the values of secrets, or know the next commit. */
  public static boolean isExpected(String project, Agent before, Push push) {
    if (push.git() != null || !push.flags().secrets().isEmpty()) {
      return true;
    }
    try {
      var requested = PushedAgent.requested(project, before.getMetadata().getName(), push);
      var desired =
          new PushedAgent(requested, push, before, NightlyBackups.UNLIMITED)
              .decide(Map.of(), List.of(), null)
              .update()
              .desired();
      return !Json.PLAIN.convertValue(desired.spec(), AgentSpec.class).equals(before.getSpec());
    } catch (TenantError | IllegalArgumentException explainedByTheRealWrite) {
      return true;
    }
  }
}
