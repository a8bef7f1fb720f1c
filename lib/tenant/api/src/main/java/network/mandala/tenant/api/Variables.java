package network.mandala.tenant.api;

import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.PendingVariable;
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
      name = "variable.provided",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the variables that Mandala sets, such as PORT and those of databases.")
  List<Variable> provided(String agent);

  @Operation(
      name = "variable.pending",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      forAssistants = false,
      summary =
          "Lists plain variables that differ in the serving release, with their values there.")
  List<PendingVariable> pending(String agent);

  @Operation(
      name = "variable.set",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      endsPods = EndedPods.ALL,
      summary = "Sets and removes variables and secrets in one release, and keeps the others.")
  AgentChange set(
      String agent,
      @Omittable("Values by name.") Map<String, String> variables,
      @Omittable("Values that cannot be read back.") Map<String, String> secrets,
      @Omittable("Names to remove in the same release.") Set<String> unset,
      @Omittable(
              "The agent's metadata.generation that this change is based on; 409 if it has another.")
          Long generation,
      @Omittable("End a rollback, and run the newest source with these variables.") Boolean unpin);

  @Operation(
      name = "variable.unset",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      endsPods = EndedPods.ALL,
      summary = "Removes variables and secrets.")
  AgentChange unset(String agent, Set<String> names);
}
