package network.mandala.admin.ledger;

import network.mandala.accounting.money.Satoshis;
import network.mandala.cli.ledger.SatoshisConverter;
import network.mandala.cli.payment.KeyOption;
import network.mandala.ledger.journal.Transfer;
import network.mandala.tenant.api.view.TransferView;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Moves balance for the provider, also out of a deleted project. */
@Command(
    name = "transfer",
    description = "Moves balance from any project, also a deleted one, to another.")
public final class TransferCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerOption ledger;
  @Mixin private ProjectArgument project;
  @Mixin private PortionOption portion;
  @Mixin private KeyOption key;

  @Parameters(index = "1", paramLabel = "TO", description = "The receiver: its name, or its id.")
  private String to;

  @Parameters(
      index = "2",
      arity = "0..1",
      paramLabel = "SATOSHIS",
      converter = SatoshisConverter.class,
      description = "Whole satoshis (default: all that was paid and is left).")
  private Satoshis amount;

  @Override
  public void run() {
    var console = output.console();
    ledger.use(
        access -> {
          var sender = project.in(access);
          var receiver = access.project(to);
          var transfer =
              new Transfer(
                  sender.projectId(),
                  receiver.projectId(),
                  portion.of(amount),
                  key.announce(console),
                  access.actor());
          var entry = access.ledger().journal().transfer(transfer);
          var moved =
              new TransferView(
                  transfer.from(),
                  transfer.to(),
                  -entry.amount().value(),
                  entry.balanceAfter().value());
          console.answer(
              () ->
                  "moved %d sat from %s to %s; %d sat are left"
                      .formatted(
                          moved.satoshis(),
                          sender.name(),
                          receiver.name(),
                          moved.balanceSatoshis()),
              moved);
        });
  }
}
