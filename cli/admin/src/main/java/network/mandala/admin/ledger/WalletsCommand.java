package network.mandala.admin.ledger;

import network.mandala.cli.console.RowsOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows what the provider's wallets hold. */
@Command(
    name = "wallets",
    description = "Shows the wallets' funds: payments that are not yet swept to the provider.")
public final class WalletsCommand implements Runnable {
  @Mixin private RowsOption rows;
  @Mixin private LedgerOption ledger;

  @Override
  public void run() {
    ledger.use(
        access -> {
          var funds = access.ledger().wallets().funds().stream().map(WalletView::of).toList();
          rows.answer(WalletView.class, funds, () -> WalletView.table(funds));
        });
  }
}
