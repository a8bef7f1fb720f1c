package network.mandala.admin.backup;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import network.mandala.admin.backup.BackupWriter.Scope;
import network.mandala.cli.console.Failure;
import network.mandala.cli.console.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes a backup. */
@Command(
    name = "create",
    description =
        "Copies resources, keys, ledger, registry and tenants' volumes into a new folder, while"
            + " everything keeps running. The folder holds unencrypted private keys.",
    mixinStandardHelpOptions = true)
final class CreateCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private InstallationOption installation;

  @Parameters(paramLabel = "FOLDER", description = "A new or empty folder.")
  private Path path;

  @Option(
      names = "--no-volumes",
      description = "Leave out the files on tenants' volumes. A restore then creates them empty.")
  private boolean withoutVolumes;

  @Override
  public void run() {
    installation.use("the backup in " + path + " is incomplete", this::create);
  }

  private void create(Installation source) throws IOException, InterruptedException {
    var console = output.console();
    var manifest =
        new BackupWriter(source, withoutVolumes ? Scope.WITHOUT_VOLUMES : Scope.ALL, console)
            .write(BackupFolder.create(path), Instant.now());
    console.answer(() -> "saved " + manifest.summary(), manifest);
    if (manifest.lacksVolumes()) {
      throw new Failure("the backup can be restored, but lacks the volumes named above");
    }
  }
}
