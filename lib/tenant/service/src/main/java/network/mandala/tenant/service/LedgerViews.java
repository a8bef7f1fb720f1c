package network.mandala.tenant.service;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Locale;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.account.Funds;
import network.mandala.ledger.apikey.KeyUse;
import network.mandala.ledger.apikey.NewApiKey;
import network.mandala.ledger.journal.Entry;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.tenant.api.view.EntryView;
import network.mandala.tenant.api.view.FundsView;
import network.mandala.tenant.api.view.KeyView;
import network.mandala.tenant.api.view.NewKeyView;

/** The ledger's records as tenants see them. Pure. */
public final class LedgerViews {
  private LedgerViews() {}

  static KeyView key(KeyUse use, Instant now) {
    var key = use.key();
    var limits = key.limits();
    return new KeyView(
        key.id(),
        key.hint() + "...",
        key.name(),
        key.state(now).name().toLowerCase(Locale.ROOT),
        use.calls(),
        use.spent().value(),
        budget(limits.budget()),
        budget(limits.dailyBudget()),
        limits.perMinute() == 0 ? null : (Integer) limits.perMinute(),
        text(key.createdAt()),
        text(key.expiresAt()),
        text(use.lastAt()),
        budget(limits.maxPrice()),
        limits.agents().isEmpty() ? null : String.join(" ", limits.agents()),
        key.createdBy().isEmpty() ? null : key.createdBy(),
        Parent.of(key.parent()).text());
  }

  private static Long budget(Satoshis budget) {
    return budget.value() == 0 ? null : (Long) budget.value();
  }

  private static String text(Instant at) {
    return at == null ? null : at.truncatedTo(ChronoUnit.SECONDS).toString();
  }

  static NewKeyView newKey(NewApiKey made) {
    var key = made.key();
    return new NewKeyView(
        key.id(),
        made.secret().reveal(),
        key.project(),
        key.name(),
        text(key.expiresAt()),
        Parent.of(key.parent()).text());
  }

  static FundsView funds(LedgerProject project, Funds funds, Satoshis granted) {
    return new FundsView(
        project.name(),
        project.projectId(),
        funds.balance().value(),
        funds.held().value(),
        Math.clamp(funds.balance().value(), 0, granted.value()),
        funds.burnPerHour().map(Satoshis::value).orElse(null),
        funds.runway().map(Duration::toSeconds).orElse(null),
        funds.changedAt().toString());
  }

  public static EntryView entry(Entry entry) {
    return new EntryView(
        entry.id(),
        entry.at().truncatedTo(ChronoUnit.SECONDS).toString(),
        word(entry.kind()),
        entry.amount().value(),
        entry.balanceAfter().value(),
        entry.reason(),
        entry.actor(),
        entry.key());
  }

  public static String word(EntryKind kind) {
    return kind.name().toLowerCase(Locale.ROOT).replace('_', '-');
  }
}
