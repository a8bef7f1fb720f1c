package network.mandala.tenant.api;

import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.view.HistoryView;
import network.mandala.tenant.api.view.StatementView;

/** A project's money over time, including what is archived. */
public interface Statements {
  @Operation(
      name = "billing.statement",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Sums up a month: balances, payments, charges and usage.")
  StatementView statement(@Omittable("Such as 2026-03, in UTC. Default: this month.") String month);

  @Operation(
      name = "billing.history",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Lists the balance, and what was paid and spent, per hour or per day.")
  HistoryView history(
      @Omittable("Default 30, at most 400. Up to 2 days are listed per hour.") Integer days);
}
