package network.mandala.admin.ledger;

import network.mandala.cli.console.RowsOption;
import network.mandala.ledger.change.ChangeQuery;
import network.mandala.ledger.change.JdbiChanges;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows who changed what through the signed bridge. */
@Command(
    name = "changes",
    description =
        "Shows the audit log of signed changes, the newest first: key, address, request and status.")
public final class ChangesCommand implements Runnable {
  @Mixin private RowsOption rows;
  @Mixin private LedgerOption ledger;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description = "Only this project, by name; it may be deleted.")
  private String project;

  @Option(
      names = "--by",
      paramLabel = "KEY",
      description = "Only this identity key: 66 hexadecimal digits.")
  private String identity;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "50",
      description = "Maximum number of rows (default ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  public void run() {
    var query = new ChangeQuery(project, identity, Math.max(1, limit));
    ledger.use(
        access -> {
          var changes =
              new JdbiChanges(access.ledger().database())
                  .find(query).stream().map(ChangeView::of).toList();
          rows.answer(ChangeView.class, changes, () -> ChangeView.table(changes));
        });
  }
}
