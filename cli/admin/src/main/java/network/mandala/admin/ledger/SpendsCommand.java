package network.mandala.admin.ledger;

import network.mandala.cli.console.RowsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what the provider's wallets paid. */
@Command(
    name = "spends",
    description =
        "Lists outgoing transactions of the provider's wallets with their state, the newest first.")
public final class SpendsCommand implements Runnable {
  @Mixin private RowsOption rows;
  @Mixin private LedgerOption ledger;

  @Option(
      names = "--limit",
      paramLabel = "COUNT",
      defaultValue = "50",
      description = "Maximum number of rows (default ${DEFAULT-VALUE}).")
  private int limit;

  @Override
  public void run() {
    ledger.use(
        access -> {
          var spends =
              access.ledger().wallets().spends(Math.max(1, limit)).stream()
                  .map(SpendView::of)
                  .toList();
          rows.answer(SpendView.class, spends, () -> SpendView.table(spends));
        });
  }
}
