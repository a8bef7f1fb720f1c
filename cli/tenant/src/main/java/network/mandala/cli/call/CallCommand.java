package network.mandala.cli.call;

import picocli.CommandLine.Command;

/** The group of commands about paid calls. */
@Command(
    name = "call",
    description = "Lists the paid calls of agents, with their receipts.",
    subcommands = ListCommand.class)
public final class CallCommand {}
