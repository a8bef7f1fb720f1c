package network.mandala.peer;

import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import network.mandala.peer.config.ConfigFile;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

@Command(
    name = "init",
    description = "Writes the settings in effect to a new TOML file, each with its meaning.",
    modelTransformer = SettingOptions.class)
final class InitCommand extends PeerCommand {
  @Parameters(
      paramLabel = "FILE",
      arity = "0..1",
      description = "The file to write. Default: config.toml.")
  private Path file = Path.of("config.toml");

  @Override
  void run(PrintWriter out) {
    var text = ConfigFile.render(SettingOptions.load(command)::values);
    try {
      Files.writeString(file, text, StandardOpenOption.CREATE_NEW);
    } catch (FileAlreadyExistsException e) {
      throw new Failure(file + " exists\nRemove it, or name another file.", e);
    } catch (IOException e) {
      throw new Failure(
          file + " cannot be written\nCheck that its folder exists and that you may write there.",
          e);
    }
    out.printf("Wrote %s. Start the peer with: mvp-node --config %<s%n", file);
  }
}
