package network.mandala.peer;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import network.mandala.model.BigramModel;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "test-model",
    description = "Writes a tiny GGUF model for trying out a peer. It only strings words together.")
final class TestModelCommand extends PeerCommand {
  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "The file to write. Default: tiny.gguf.")
  private Path file = Path.of("tiny.gguf");

  @Override
  void run(PrintWriter out) {
    if (Files.exists(file)) {
      throw new Failure(file + " exists\nUse it, remove it, or name another file.");
    }
    try {
      Files.createDirectories(file.toAbsolutePath().getParent());
      BigramModel.write(file);
    } catch (IOException e) {
      throw new Failure(file + " cannot be written\nCheck that you may write there.", e);
    }
    out.printf("Wrote %s. Serve it with: mvp-node --model %<s%n", file);
  }
}
