package network.mandala.cli.data;

import picocli.CommandLine.Command;

/** The group of commands about removed data. */
@Command(
    name = "data",
    description = "Lists, restores and purges the removed volumes and databases of agents.",
    subcommands = {ListCommand.class, RestoreCommand.class, PurgeCommand.class})
public final class DataCommand {}
