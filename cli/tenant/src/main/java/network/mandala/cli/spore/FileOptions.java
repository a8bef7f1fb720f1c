package network.mandala.cli.spore;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import network.mandala.identity.spore.SporeFileRules;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.UserFiles;
import picocli.CommandLine.Option;

/** The option {@code --file}: local files that a spore reads. */
final class FileOptions {
  @Option(
      names = "--file",
      paramLabel = "PATH=FILE",
      description =
          "Stores the local FILE in a Secret, and lets the program read it at PATH; repeat it."
              + " Replaces the files of an earlier run.")
  private List<String> files = List.of();

  /** The contents by path. */
  Map<String, byte[]> load() {
    var contents = new TreeMap<String, byte[]>();
    for (var file : files) {
      var parts = file.split("=", 2);
      if (parts.length < 2 || parts[1].isEmpty()) {
        throw new Failure("--file takes PATH=FILE, such as /etc/billing/app.toml=./app.toml");
      }
      if (contents.put(parts[0], read(Path.of(parts[1]))) != null) {
        throw new Failure("--file names the path " + parts[0] + " twice");
      }
    }
    return contents;
  }

  private static byte[] read(Path file) {
    return UserFiles.read(
        file, SporeFileRules.MAX_BYTES, "there is no file " + file + ": check --file");
  }
}
