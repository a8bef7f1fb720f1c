package network.mandala.tenant.api;

import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.view.Redemption;

/** Credit that was bought from the provider in another way. */
public interface Vouchers {
  @Operation(
      name = "billing.redeem",
      role = TenantRole.ADMIN,
      effect = Effect.WRITES,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Credits a voucher to the project. Repeating it returns the first result.")
  Redemption redeem(String code);
}
