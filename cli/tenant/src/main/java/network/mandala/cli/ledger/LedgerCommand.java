package network.mandala.cli.ledger;

import picocli.CommandLine.Command;

/** The group of commands about money. */
@Command(
    name = "ledger",
    description =
        "Shows balances and entries, posts credits and adjustments, and verifies charges.",
    subcommands = {
      ShowCommand.class,
      EntriesCommand.class,
      TransactionsCommand.class,
      ExportCommand.class,
      VerifyCommand.class,
      StatementCommand.class,
      PricesCommand.class
    })
public final class LedgerCommand {}
