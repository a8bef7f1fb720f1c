package network.mandala.cli.ledger;

import java.util.List;
import network.mandala.cli.connection.LedgerTargetOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectParameter;
import network.mandala.tenant.api.view.TransactionView;
import network.mandala.terminal.OutputOption;
import network.mandala.text.PlainText;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows payments and single charges. */
@Command(
    name = "transactions",
    description =
        "Lists payments, model calls, jobs and paid calls, each with its final amount. Hosting is in 'mandala costs'.")
final class TransactionsCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerTargetOption ledger;
  @Mixin private ProjectParameter project;

  @Option(names = "--before", paramLabel = "ENTRY", description = "Only those before this entry.")
  private Long before;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      description = "Maximum number of rows: 1 to 1000 (default 50).")
  private Integer limit;

  @Override
  public void run() {
    var name = project.name();
    ledger.use(
        at -> {
          var transactions = at.project(name).statements().transactions(before, limit);
          output.console().answer(() -> text(transactions), transactions);
        });
  }

  private static String text(List<TransactionView> transactions) {
    var table = new Table("ENTRY", "TIME", "KIND", "SATOSHIS", "FOR");
    for (var one : transactions) {
      table.row(
          Long.toString(one.id()),
          one.at(),
          one.kind(),
          "%+d".formatted(one.satoshis()),
          PlainText.line(one.reason()));
    }
    return transactions.isEmpty() ? "no transactions" : table.toString();
  }
}
