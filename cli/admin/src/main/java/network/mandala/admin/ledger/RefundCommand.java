package network.mandala.admin.ledger;

import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.ledger.SatoshisConverter;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Pays a tenant back. */
@Command(
    name = "refund",
    description = "Pays the balance of a project, also a deleted one, back to an address.")
public final class RefundCommand implements Runnable {
  @Mixin private LedgerOption ledger;
  @Mixin private ProjectArgument project;
  @Mixin private PortionOption portion;
  @Mixin private Payout payout;

  @Parameters(
      index = "1",
      paramLabel = "ADDRESS",
      description = "A BSV address of the project's network.")
  private String address;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "SATOSHIS",
      converter = SatoshisConverter.class,
      description = "Whole satoshis (default: all that was paid and is left).")
  private Satoshis amount;

  @Override
  public void run() {
    var to = Payout.address(address);
    ledger.use(access -> payout.run(access, to, project.in(access), portion.of(amount)));
  }
}
