package network.mandala.tenant.api;

import java.util.List;
import network.mandala.crds.runner.Runner;
import network.mandala.tenant.api.request.RequestedRunner;
import network.mandala.tenant.api.request.TenantRole;

/** The pods that serve models. */
public interface Runners {
  @Operation(
      name = "runner.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Lists the runners.")
  List<Runner> list();

  @Operation(
      name = "runner.get",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      summary = "Shows a runner.")
  Runner get(String runner);

  @Operation(
      name = "runner.apply",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      summary = "Creates or updates a runner.")
  Runner apply(String runner, RequestedRunner request);

  @Operation(
      name = "runner.delete",
      role = TenantRole.ADMIN,
      effect = Effect.DESTROYS,
      summary = "Deletes a runner.")
  void delete(String runner);
}
