package network.mandala.tenant.api;

import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.LimitView;

/** The limit on what a project spends in a day. */
public interface Limits {
  @Operation(
      name = "billing.limit",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Shows the daily spending limit, and what was spent today (UTC).")
  LimitView limit();

  @Operation(
      name = "billing.set-limit",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Sets the daily spending limit, at which workloads and paid model calls stop.")
  LimitView setLimit(@Omittable("At least 1. Left out: no limit.") Long satoshisPerDay);
}
