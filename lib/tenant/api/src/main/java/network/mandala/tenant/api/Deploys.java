package network.mandala.tenant.api;

import java.util.List;
import java.util.Map;
import network.mandala.tenant.api.request.DeployOptions;
import network.mandala.tenant.api.request.DeploySource;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.AgentChange;
import network.mandala.tenant.api.view.DeployPlan;

/** Whole pushes, for clients that cannot plan a folder themselves. */
public interface Deploys {
  @Operation(
      name = "deploy.plan",
      role = TenantRole.DEPLOYER,
      effect = Effect.READS,
      summary = "Shows what deploy.apply would run, which variables it needs, and its price.")
  DeployPlan plan(
      String agent,
      DeploySource source,
      @Omittable("Values by name.") Map<String, String> variables,
      @Omittable("Only their names matter here.") Map<String, String> secrets,
      @Omittable("Default: as the source's files say.") DeployOptions options);

  @Operation(
      name = "deploy.apply",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary =
          "Creates or updates the agents of a source, the main one first. Repeating it changes nothing.")
  List<AgentChange> apply(
      String agent,
      DeploySource source,
      @Omittable("Values by name.") Map<String, String> variables,
      @Omittable("Values that cannot be read back.") Map<String, String> secrets,
      @Omittable("Default: as the source's files say.") DeployOptions options);
}
