package network.mandala.cli.provider;

import picocli.CommandLine.Command;

/** The group of commands about the providers on the network. */
@Command(
    name = "providers",
    aliases = "provider",
    description = "Finds providers on the open network, and compares their prices.",
    subcommands = {ListCommand.class, ShowCommand.class, CompareCommand.class, ForgetCommand.class})
public final class ProvidersCommand {}
