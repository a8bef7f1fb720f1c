package network.mandala.source.detect.compiled;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.DataFile;
import network.mandala.text.ShellWords;

/**
 * A global.json that asks for one .NET SDK. By default only later patches of it qualify, and there
 * is only one image.
 *
 * @param rest the file's other settings, as JSON
 */
record SdkPin(String path, String version, String rest) {
  private static final String FILE = "global.json";

  /** The command looks from its working folder upward, and MSBuild from the project's. */
  static List<SdkPin> of(SourceFiles files, String project) {
    return files.paths().stream()
        .filter(path -> path.equals(FILE) || path.endsWith("/" + FILE))
        .filter(path -> project.startsWith(path.substring(0, path.length() - FILE.length())))
        .flatMap(path -> read(files, path).stream())
        .toList();
  }

  private static Optional<SdkPin> read(SourceFiles files, String path) {
    try {
      return DataFile.parse(path, files.text(path).orElse("")) instanceof ObjectNode file
              && file.path("sdk").has("version")
          ? Optional.of(
              new SdkPin(path, file.remove("sdk").path("version").asText(), file.toString()))
          : Optional.empty();
    } catch (DataFile.Unreadable _) {
      // The build names the fault in the words of .NET.
      return Optional.empty();
    }
  }

  Step removal() {
    return Step.build(
        "printf '%%s' %s > %s".formatted(ShellWords.quote(rest), ShellWords.quote(path)), path);
  }

  String note() {
    return "%s asks for the .NET SDK %.40s. The build uses the provider's SDK in its place."
        .formatted(path, version);
  }
}
