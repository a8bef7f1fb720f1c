package network.mandala.tenant.api;

import java.time.Instant;
import java.util.List;
import java.util.Set;
import network.mandala.tenant.api.request.TenantRole;
import network.mandala.tenant.api.schema.Omittable;
import network.mandala.tenant.api.view.EntryView;
import network.mandala.tenant.api.view.FundsView;
import network.mandala.tenant.api.view.ReceiptPage;

/** A project's money. */
public interface Billing {
  @Operation(
      name = "billing.balance",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Shows the balance, the rate of spending and how long it lasts.")
  FundsView balance();

  @Operation(
      name = "billing.entries",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Lists charges and payments, newest first.")
  List<EntryView> entries(
      @Omittable("From this time on.") Instant from,
      @Omittable("Before this time.") Instant to,
      @Omittable("Such as top-up or debit.") Set<String> kinds,
      @Omittable("The last ID of the previous page.") Long beforeId,
      @Omittable("Default 50, at most 1000.") Integer limit);

  @Operation(
      name = "billing.receipts",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Reads up to 1000 signed receipts.")
  ReceiptPage receipts(@Omittable("The sequence number of the last one read.") long after);

  @Operation(
      name = "billing.prices",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      summary = "Reads the provider's current price list, as JSON.")
  String prices();

  @Operation(
      name = "billing.price-history",
      role = TenantRole.VIEWER,
      effect = Effect.READS,
      needsProviderRights = true,
      forAssistants = false,
      summary = "Reads all price lists, oldest first.")
  List<String> priceHistory();
}
