package network.mandala.admin.ledger;

import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.ledger.SatoshisConverter;
import network.mandala.ledger.journal.Portion;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Pays the provider. */
@Command(
    name = "withdraw",
    description = "Pays confirmed funds of the provider's wallet to an address.")
public final class WithdrawCommand implements Runnable {
  @Mixin private LedgerOption ledger;
  @Mixin private Payout payout;

  @Parameters(
      index = "0",
      paramLabel = "ADDRESS",
      description = "A BSV address. Its network chooses the wallet.")
  private String address;

  @Parameters(
      index = "1",
      arity = "0..1",
      paramLabel = "SATOSHIS",
      converter = SatoshisConverter.class,
      description = "Whole satoshis that arrive (default: all, less the miner's fee).")
  private Satoshis amount;

  @Override
  public void run() {
    var to = Payout.address(address);
    ledger.use(
        access ->
            payout.run(
                access,
                to,
                null,
                new Portion(amount == null ? null : amount.value(), Portion.Source.PAID)));
  }
}
