package network.mandala.tenant.api;

import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.view.InvoiceView;

/** Top-ups over Lightning, where the provider has it. */
public interface Invoices {
  @Operation(
      name = "billing.invoice",
      role = TenantRole.DEPLOYER,
      effect = Effect.WRITES,
      needsProviderRights = true,
      needsBridge = true,
      forAssistants = false,
      summary = "Creates a Lightning invoice that tops the project up.")
  InvoiceView create(long satoshis);

  @Operation(
      name = "billing.invoice-state",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      needsBridge = true,
      forAssistants = false,
      summary = "Shows whether a Lightning invoice is paid and credited.")
  InvoiceView get(String id);
}
