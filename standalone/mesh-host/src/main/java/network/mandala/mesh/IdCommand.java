package network.mandala.mesh;

import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import network.mandala.p2p.KeyFile;
import network.mandala.p2p.PeerId;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the name by which other machines trust this one. */
@Command(
    name = "id",
    description =
        "Prints this machine's ID, for -trust-peer on the others. Creates its key if missing.")
final class IdCommand implements Runnable {
  @Mixin private OutputOption output;

  @Option(
      names = {"--dir", "-dir"},
      paramLabel = "DIR",
      defaultValue = "./run",
      description = "The mesh's folder (default ${DEFAULT-VALUE}).")
  private Path folder;

  @Override
  public void run() {
    var file = RunFolder.create(folder).keyFile();
    try {
      var id = PeerId.of(KeyFile.loadOrCreate(file).publicKey()).text();
      output.console().answer(() -> id, Map.of("id", id));
    } catch (IOException e) {
      throw new Failure("cannot use the key file %s: %s".formatted(file, Failure.words(e)), e);
    }
  }
}
