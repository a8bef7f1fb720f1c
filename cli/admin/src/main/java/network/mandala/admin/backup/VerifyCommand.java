package network.mandala.admin.backup;

import java.io.IOException;
import java.nio.file.Path;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Checks a backup's files. */
@Command(
    name = "verify",
    description = "Checks that a backup is complete and undamaged. Needs no cluster.")
final class VerifyCommand implements Runnable {
  @Mixin private OutputOption output;

  @Parameters(paramLabel = "FOLDER", description = "The backup.")
  private Path path;

  @Override
  public void run() {
    try {
      var manifest = new BackupFolder(path).verify();
      var console = output.console();
      manifest.warnings().forEach(warning -> console.progress("Warning: " + warning));
      console.answer(() -> manifest.verdict("intact:") + " " + manifest.summary(), manifest);
      manifest.requireComplete();
    } catch (IOException e) {
      throw new Failure("the backup cannot be restored: " + Failure.words(e), e);
    }
  }
}
