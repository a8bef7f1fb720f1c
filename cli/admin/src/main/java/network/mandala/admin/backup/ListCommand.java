package network.mandala.admin.backup;

import java.util.List;
import network.mandala.admin.backup.BackupSource.Entry;
import network.mandala.cli.console.Table;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Lists the scheduled backups. */
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the scheduled backups in the cluster or a bucket, oldest first.")
final class ListCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private SourceOptions source;

  @Override
  public void run() {
    source.read(
        "the backups cannot be listed", stored -> show(stored.apply(source.series()).list()));
  }

  private void show(List<Entry> backups) {
    output.console().answer(() -> table(backups), backups);
  }

  static String table(List<Entry> backups) {
    if (backups.isEmpty()) {
      return "no backups yet: 'mandala backup run' makes one now";
    }
    var table = new Table("NAME", "SIZE", "WARNINGS", "CONTENT");
    for (var backup : backups) {
      table.row(
          backup.name(),
          Math.ceilDiv(backup.sizeBytes(), 1 << 20) + " MiB",
          Integer.toString(backup.warnings().size()),
          backup.content().isEmpty() ? String.join("; ", backup.warnings()) : backup.content());
    }
    return table.toString();
  }
}
