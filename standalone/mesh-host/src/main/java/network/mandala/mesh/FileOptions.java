package network.mandala.mesh;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import network.mandala.identity.spore.SporeFileRules;
import network.mandala.mesh.files.AppFiles;
import picocli.CommandLine.Option;

/** The option {@code -file} of {@code mesh run}. */
final class FileOptions {
  @Option(
      names = {"--file", "-file"},
      paramLabel = "PATH=FILE",
      description =
          "Stores a copy of the local FILE, which the app reads at PATH. Repeatable. Each run replaces all files of the app.")
  private List<String> options = new ArrayList<>();

  AppFiles load(OptionReader in) {
    var contents = new HashMap<String, byte[]>();
    for (var option : options) {
      var parts = option.split("=", 2);
      if (parts.length < 2 || parts[1].isEmpty()) {
        in.require(false, "-file must be PATH=FILE, such as /etc/billing/app.toml=./app.toml");
        continue;
      }
      try (var file = Files.newInputStream(Path.of(parts[1]))) {
        in.require(
            contents.put(parts[0], file.readNBytes(SporeFileRules.MAX_BYTES + 1)) == null,
            "-file names the path " + parts[0] + " twice");
      } catch (IOException | InvalidPathException _) {
        in.require(false, "-file for " + parts[0] + " must name a local file that you can read");
      }
    }
    var files = new AppFiles(contents);
    files.problems().forEach(problem -> in.require(false, "-file is invalid: " + problem));
    return files;
  }
}
