package network.mandala.admin.backup;

import picocli.CommandLine.Command;

/** The group of commands about backups of a whole installation. */
@Command(
    name = "backup",
    description = "Backs up and restores a whole installation.",
    subcommands = {
      CreateCommand.class,
      VerifyCommand.class,
      RestoreCommand.class,
      RunCommand.class,
      ListCommand.class,
      FetchCommand.class
    })
public final class BackupCommand {}
