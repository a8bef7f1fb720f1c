package network.mandala.cli.ledger;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.accounting.money.EntryKind;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.console.RowsOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectParameter;
import network.mandala.tenant.api.Billing;
import network.mandala.tenant.api.view.EntryView;
import network.mandala.tenant.service.LedgerViews;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows the journal of a project. */
@Command(
    name = "entries",
    description = "Shows what was posted to a project's account, the newest first.")
final class EntriesCommand implements Runnable {
  private static final int PAGE = 1000;

  @Mixin private RowsOption rows;
  @Mixin private LedgerTargetOption ledger;
  @Mixin private ProjectParameter project;

  @Option(
      names = "--from",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Only from this day or time (UTC) on.")
  private Instant from;

  @Option(
      names = "--to",
      paramLabel = "TIME",
      converter = TimeConverter.class,
      description = "Only before this day or time (UTC).")
  private Instant to;

  @Option(
      names = "--kind",
      paramLabel = "KIND",
      converter = KindConverter.class,
      description =
          "Only these: top-up, debit, adjustment, welcome, hold, capture, release, write-off,"
              + " reversal; may be repeated.")
  private List<EntryKind> kinds = List.of();

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "50",
      description = "Maximum number of rows (default ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  public void run() {
    var name = project.name();
    ledger.use(
        at -> {
          var entries = read(at.project(name).billing());
          rows.answer(EntryView.class, entries, () -> table(entries));
        });
  }

  static String table(List<EntryView> entries) {
    if (entries.isEmpty()) {
      return "no entries";
    }
    var table = new Table("ENTRY", "TIME", "KIND", "SATOSHIS", "BALANCE", "REASON", "BY");
    for (EntryView entry : entries) {
      table.row(
          String.valueOf(entry.id()),
          entry.at(),
          entry.kind(),
          "%+d".formatted(entry.satoshis()),
          String.valueOf(entry.balanceAfterSatoshis()),
          entry.reason(),
          entry.actor());
    }
    return table.toString();
  }

  private List<EntryView> read(Billing billing) {
    var words = kinds.stream().map(LedgerViews::word).collect(Collectors.toSet());
    var entries = new ArrayList<EntryView>();
    List<EntryView> page;
    do {
      page =
          billing.entries(
              from,
              to,
              words,
              entries.isEmpty() ? null : entries.getLast().id(),
              Math.clamp(limit - entries.size(), 1, PAGE));
      entries.addAll(page);
    } while (page.size() == PAGE && entries.size() < limit);
    return entries;
  }
}
