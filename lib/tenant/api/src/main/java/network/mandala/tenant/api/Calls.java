package network.mandala.tenant.api;

import network.mandala.tenant.api.request.CallSide;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.CallPage;
import network.mandala.tenant.api.view.EarningsView;

/** Paid calls of agents. */
public interface Calls {
  @Operation(
      name = "agent.earnings",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Shows what an agent has earned by paid calls, beside what was spent.")
  EarningsView earnings(
      String agent, @Omittable("Including today, in UTC. Default 30, at most 400.") Integer days);

  @Operation(
      name = "call.list",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Lists the calls that the project has paid or earned, newest first, with receipts.")
  CallPage list(
      @Omittable("Default: both.") CallSide side,
      @Omittable("The sequence number of the last call of the previous page.") Long before,
      @Omittable("Default 50, at most 1000.") Integer limit);
}
