package network.mandala.manifest;

import java.util.List;
import java.util.Map;

/**
 * The runtime of a manifest that names none. The format says Node.js, so only a folder that Node.js
 * cannot start gets another one.
 */
final class DefaultRuntime {
  private static final String NODE = "node";

  /** The first that has one of its files wins. */
  private static final List<Map.Entry<String, List<String>>> BY_FILES =
      List.of(
          Map.entry(NODE, List.of("package.json", "index.js", "server.js", "deno.json")),
          Map.entry("java", List.of("pom.xml", "build.gradle", "build.gradle.kts")),
          Map.entry("go", List.of("go.mod")),
          Map.entry("rust", List.of("Cargo.toml")),
          Map.entry("ruby", List.of("Gemfile")),
          Map.entry(
              "python",
              List.of("requirements.txt", "pyproject.toml", "Pipfile", "main.py", "app.py")),
          Map.entry("php", List.of("index.php", "public/index.php")));

  private DefaultRuntime() {}

  /**
   * @param folder of the program; empty: the top of the source
   * @param entry the file that the manifest starts; empty: it names none
   */
  static String of(SourceTree source, String folder, String entry) {
    if (entry.matches(".*\\.[cm]?[jt]s")) {
      return NODE;
    }
    var prefix = folder.isEmpty() ? "" : folder + "/";
    return BY_FILES.stream()
        .filter(
            runtime -> runtime.getValue().stream().map(prefix::concat).anyMatch(source::hasFile))
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(NODE);
  }
}
