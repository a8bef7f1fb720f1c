package network.mandala.cli.database;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Frees room on the volume of backups. */
@Command(
    name = "delete-backup",
    description = "Deletes a backup from its volume. A copy in your own bucket stays.")
final class DeleteBackupCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Parameters(
      index = "2",
      paramLabel = "NAME",
      description = "The backup, as 'mandala database list' names it.")
  private String name;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      confirmation.require(
          "Delete backup %s of %s of agent %s in project %s?"
              .formatted(name, reference.engine().word(), reference.agent(), reference.project()));
      new DatabaseRequests(at.project(reference.project()), reference, console).deleteBackup(name);
      console.answer(() -> "backup %s is deleted".formatted(name), Map.of("deleted", name));
    }
  }
}
