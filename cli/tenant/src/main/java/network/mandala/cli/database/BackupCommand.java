package network.mandala.cli.database;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Makes a copy now. */
@Command(
    name = "backup",
    description = "Backs up a database now, and prints the backup's name.",
    mixinStandardHelpOptions = true)
final class BackupCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var name = new DatabaseRequests(at.project(reference.project()), reference, console).backup();
      console.answer(() -> name, Map.of("backup", name));
    }
  }
}
