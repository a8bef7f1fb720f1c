package network.mandala.cli.database;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.quote.EstimateNotice;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Makes a copy now. */
@Command(name = "backup", description = "Backs up a database now, and prints the backup's name.")
final class BackupCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private DatabaseReference reference;

  @Option(names = "--dry-run", description = "Only show how the hourly estimate would change.")
  private boolean dryRun;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var requests = new DatabaseRequests(at.project(reference.project()), reference, console);
      if (dryRun) {
        new EstimateNotice(console).answer(reference.agent(), requests.estimateBackup());
        return;
      }
      var name = requests.backup();
      console.answer(() -> name, Map.of("backup", name));
    }
  }
}
