package network.mandala.admin.prices;

import picocli.CommandLine.Command;

/** The group of commands for choosing prices. */
@Command(
    name = "prices",
    description = "Works out prices for a server. 'mandala ledger prices' shows those in force.",
    subcommands = SuggestCommand.class)
public final class PricingCommand {}
