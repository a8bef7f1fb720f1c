package network.mandala.admin.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Function;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Copies a scheduled backup out of the cluster. */
@Command(
    name = "fetch",
    description =
        "Copies a scheduled backup into a new folder, and verifies it. The folder holds"
            + " unencrypted private keys.",
    mixinStandardHelpOptions = true)
final class FetchCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private SourceOptions source;

  @Parameters(index = "0", paramLabel = "NAME", description = "From 'backup list', or latest.")
  private String name;

  @Parameters(index = "1", paramLabel = "FOLDER", description = "A new or empty folder.")
  private Path path;

  @Option(
      names = "--later-ledger",
      negatable = true,
      description =
          "Add the newest backup of the ledger, which a restore then uses (default for latest).")
  private Boolean laterLedger;

  @Override
  public void run() {
    source.read("the copy in " + path + " cannot be restored", this::fetch);
  }

  private void fetch(Function<Series, BackupSource> stored)
      throws IOException, InterruptedException {
    var console = output.console();
    var backups = stored.apply(source.series());
    var backup = backups.get(name);
    var folder = BackupFolder.create(path);
    console.progress("copying " + backup.name());
    var manifest = backups.fetch(backup, folder);
    if (source.series() == Series.FULL
        && (laterLedger == null ? name.equals(BackupSource.LATEST) : laterLedger)) {
      var ledgers = stored.apply(Series.LEDGER);
      var later =
          ledgers.list().reversed().stream()
              .filter(
                  entry ->
                      Retention.isSameInstallation(entry.name(), backup.name())
                          && entry.name().compareTo(backup.name()) > 0)
              .findFirst();
      if (later.isPresent()) {
        console.progress("copying the later ledger " + later.get().name());
        ledgers.fetch(later.get(), BackupFolder.create(folder.laterLedger()));
      }
    }
    manifest.warnings().forEach(warning -> console.progress("Warning: " + warning));
    console.answer(
        () -> manifest.verdict("fetched and verified") + " " + manifest.summary(), manifest);
  }
}
