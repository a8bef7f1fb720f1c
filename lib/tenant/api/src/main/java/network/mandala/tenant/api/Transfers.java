package network.mandala.tenant.api;

import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.TransferView;

/** Moves a project's balance to another project. */
public interface Transfers {
  @Operation(
      name = "billing.transfer",
      role = TenantRole.OWNER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forTokens = false,
      forAssistants = false,
      summary = "Moves paid balance to another project, given by its ID, once per key.")
  TransferView transfer(
      String to, @Omittable("Default: all that was paid.") Long satoshis, String idempotencyKey);
}
