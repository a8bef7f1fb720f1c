package network.mandala.admin.migrate;

import picocli.CommandLine.Command;

/** The group of commands for a provider who comes from an older system. */
@Command(
    name = "migrate",
    description = "Moves in from a Mandala Node or a fed-ai node.",
    subcommands = {SettingsCommand.class, MandalaNodeCommand.class})
public final class MigrateCommand {}
