package network.mandala.cli.ledger;

import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;

/** The group of commands about money. */
@Command(
    name = "ledger",
    description =
        "Shows balances and entries, posts credits and adjustments, and verifies charges.",
    mixinStandardHelpOptions = true,
    subcommands = {
      ShowCommand.class,
      EntriesCommand.class,
      CreditCommand.class,
      AdjustCommand.class,
      TransferCommand.class,
      RefundCommand.class,
      WithdrawCommand.class,
      ExportCommand.class,
      VerifyCommand.class,
      ReportCommand.class,
      StatementCommand.class,
      PricesCommand.class,
      AuditCommand.class,
      ArchiveCommand.class,
      ChangesCommand.class,
      WalletsCommand.class,
      SpendsCommand.class
    })
public final class LedgerCommand {
  /** Without this, -500 would be an option that nobody knows. */
  public static void takeNegativeAmounts(CommandLine ledger) {
    for (var name : new String[] {"adjust", "credit"}) {
      Optional.ofNullable(ledger.getSubcommands().get(name))
          .ifPresent(command -> command.setUnmatchedOptionsArePositionalParams(true));
    }
  }
}
