package network.mandala.admin.backup;

import java.io.IOException;
import java.nio.file.Path;
import network.mandala.cli.console.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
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
  @Mixin private InstallationOption installation;
  @Mixin private ClaimOption claim;

  @Parameters(index = "0", paramLabel = "NAME", description = "From 'backup list', or latest.")
  private String name;

  @Parameters(index = "1", paramLabel = "FOLDER", description = "A new or empty folder.")
  private Path path;

  @Override
  public void run() {
    installation.use("the copy in " + path + " cannot be restored", this::fetch);
  }

  private void fetch(Installation source) throws IOException, InterruptedException {
    var console = output.console();
    var stored = claim.in(source);
    var folder = BackupFolder.create(path);
    stored.read(
        backups -> {
          var backup = backups.get(name);
          console.progress("copying " + backup.name());
          var manifest = backups.fetch(backup, folder);
          manifest.warnings().forEach(warning -> console.progress("Warning: " + warning));
          console.answer(() -> "fetched and verified " + manifest.summary(), manifest);
        });
  }
}
