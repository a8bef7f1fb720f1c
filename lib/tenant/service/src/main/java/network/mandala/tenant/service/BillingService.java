package network.mandala.tenant.service;

import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.price.PriceListJson;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.journal.EntryQuery;
import network.mandala.tenant.api.Billing;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.EntryView;
import network.mandala.tenant.api.view.FundsView;
import network.mandala.tenant.api.view.ReceiptPage;

/** Reads a project's part of the ledger. */
record BillingService(Scope scope) implements Billing {
  private static final int PAGE = 1000;

  @Override
  public FundsView balance() {
    if (awaitsAccount()) {
      return new FundsView(scope.project(), scope.project(), 0, 0, 0L, null, null, null);
    }
    var account = scope.account();
    var id = account.projectId();
    return LedgerViews.funds(
        account, ledger().accounts().funds(id), ledger().journal().granted(id));
  }

  @Override
  public List<EntryView> entries(
      Instant from, Instant to, Set<String> kinds, Long beforeId, Integer limit) {
    TenantError.require(
        limit == null || (limit >= 1 && limit <= PAGE), "limit must be from 1 to " + PAGE);
    var known = Stream.of(EntryKind.values()).map(LedgerViews::word).toList();
    TenantError.require(known.containsAll(kinds), "kinds must be among " + known);
    var wanted =
        Stream.of(EntryKind.values())
            .filter(kind -> kinds.isEmpty() || kinds.contains(LedgerViews.word(kind)))
            .collect(Collectors.toSet());
    var query =
        new EntryQuery(
            Optional.ofNullable(from),
            Optional.ofNullable(to),
            wanted,
            Objects.requireNonNullElse(limit, 50),
            Optional.ofNullable(beforeId));
    return awaitsAccount()
        ? List.of()
        : ledger().journal().entries(scope.account().projectId(), query).stream()
            .map(LedgerViews::entry)
            .toList();
  }

  @Override
  public ReceiptPage receipts(long after) {
    TenantError.require(
        after >= 0 && after < Long.MAX_VALUE, "after must be a receipt's sequence number");
    return new ReceiptPage(
        ledger().receipts().of(scope.account().projectId(), after + 1, PAGE).stream()
            .map(Receipt::json)
            .toList(),
        scope.installation().receiptKeys());
  }

  @Override
  public String prices() {
    return scope.installation().prices();
  }

  @Override
  public List<String> priceHistory() {
    return ledger().prices().history().stream().map(PriceListJson::write).toList();
  }

  /** The bridge has seen the Project, so a missing account is a new one. */
  private boolean awaitsAccount() {
    return scope.isBridged() && scope.installation().account(scope.project()).isEmpty();
  }

  private Ledger ledger() {
    return scope.installation().ledger();
  }
}
