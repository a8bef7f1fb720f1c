package network.mandala.cli.ledger;

import java.math.BigDecimal;
import java.util.ArrayList;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.RevenueView;
import network.mandala.tenant.api.view.StatementView;
import network.mandala.text.PlainText;

/** A statement for a person to read. Pure. */
final class StatementText {
  private StatementText() {}

  static String of(StatementView view) {
    var parts = new ArrayList<String>();
    parts.add(
        "Statement for %s (UTC%s), in satoshis"
            .formatted(view.month(), view.complete() ? "" : ", so far"));
    parts.add(projects(view));
    if (view.revenue() != null) {
      parts.add(revenue(view.revenue()));
    }
    if (!view.entries().isEmpty()) {
      var table = new Table("KIND", "ENTRIES", "ADDED", "REMOVED");
      for (var kind : view.entries()) {
        table.row(
            kind.kind(),
            text(kind.count()),
            text(kind.addedSatoshis()),
            text(kind.removedSatoshis()));
      }
      parts.add(table.toString());
    }
    parts.add(costs(view));
    if (!view.usage().isEmpty()) {
      var table = new Table("METER", "USED", "UNIT", "COST");
      for (var meter : view.usage()) {
        table.row(
            meter.meter(),
            meter.quantity(),
            meter.unit(),
            new BigDecimal(meter.millisatoshis(), 3).toPlainString());
      }
      parts.add(table.toString());
    }
    if (!view.models().isEmpty()) {
      var table = new Table("MODEL", "CALLS", "TOKENS IN", "TOKENS OUT", "COST");
      for (var model : view.models()) {
        table.row(
            PlainText.line(model.model()),
            text(model.calls()),
            text(model.inputTokens()),
            text(model.outputTokens()),
            BigDecimal.valueOf(model.millisatoshis(), 3).toPlainString());
      }
      parts.add(table.toString());
    }
    return String.join("\n\n", parts);
  }

  private static String revenue(RevenueView revenue) {
    return new Table("REVENUE FROM", "CHARGED")
        .row("paid money", text(revenue.paidSatoshis()))
        .row("granted credit and earnings", text(revenue.grantedSatoshis()))
        .row("debts", text(revenue.owedSatoshis()))
        .row("your own projects", text(revenue.ownSatoshis()))
        .toString();
  }

  /** The total is that of {@code mandala costs}. Meters and models explain only some of it. */
  private static String costs(StatementView view) {
    long hosting = removed(view, "debit");
    long captured = removed(view, "capture");
    long calls = removed(view, "call");
    return new Table("SPENT ON", "COST")
        .row("hosting", text(hosting))
        .row("models and jobs", text(captured))
        .row("paid calls", text(calls))
        .row("Total", text(hosting + captured + calls))
        .toString();
  }

  private static long removed(StatementView view, String kind) {
    return view.entries().stream()
        .filter(total -> total.kind().equals(kind))
        .mapToLong(StatementView.KindTotal::removedSatoshis)
        .sum();
  }

  private static String projects(StatementView view) {
    var table =
        new Table(
            "PROJECT", "NETWORK", "OPENING", "ADDED", "REMOVED", "CLOSING", "CHARGED", "CALLED");
    for (var one : view.projects()) {
      table.row(
          one.project(),
          one.network(),
          text(one.openingSatoshis()),
          text(one.addedSatoshis()),
          text(one.removedSatoshis()),
          text(one.closingSatoshis()),
          text(one.chargedSatoshis()),
          PlainText.line(one.displayName()));
    }
    if (view.projects().size() != 1) {
      table.row(
          "all",
          null,
          text(view.openingSatoshis()),
          text(view.addedSatoshis()),
          text(view.removedSatoshis()),
          text(view.closingSatoshis()),
          text(view.chargedSatoshis()),
          null);
    }
    return table.toString();
  }

  private static String text(long number) {
    return Long.toString(number);
  }
}
