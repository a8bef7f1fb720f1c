package network.mandala.cli.database;

import picocli.CommandLine.Command;

/** The group of commands about databases. */
@Command(
    name = "database",
    description = "Backs up, restores, imports, exports and connects to the databases of agents.",
    subcommands = {
      ListCommand.class,
      BackupCommand.class,
      RestoreCommand.class,
      DeleteBackupCommand.class,
      RotateCommand.class,
      ImportCommand.class,
      ExportCommand.class,
      ShellCommand.class,
      TunnelCommand.class
    })
public final class DatabaseCommand {}
