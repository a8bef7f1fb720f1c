package network.mandala.tenant.api;

import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.Variable;

/** An agent's variables and secrets. */
public interface Variables {
  @Operation(
      name = "variable.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the names of an agent's variables and secrets.")
  List<Variable> list(String agent);

  @Operation(
      name = "variable.values",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      forAssistants = false,
      summary = "Lists variables with their values, and secrets without.")
  List<Variable> values(String agent);

  @Operation(
      name = "variable.set",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Sets variables and secrets, and keeps the others.")
  AgentChange set(
      String agent,
      @Omittable("Values by name.") Map<String, String> variables,
      @Omittable("Values that cannot be read back.") Map<String, String> secrets);

  @Operation(
      name = "variable.unset",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Removes variables and secrets.")
  AgentChange unset(String agent, Set<String> names);
}
