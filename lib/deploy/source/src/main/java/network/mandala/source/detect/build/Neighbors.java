package network.mandala.source.detect.build;

import java.util.List;
import java.util.regex.Pattern;
import network.mandala.source.SourceFiles;

/** Whether a program in a folder of a repository needs what lies beside that folder. */
public final class Neighbors {
  private static final List<String> MANIFESTS =
      List.of(
          "package.json",
          "package-lock.json",
          "tsconfig.json",
          "requirements.txt",
          "pyproject.toml",
          "uv.lock",
          "Pipfile",
          "go.mod",
          "Cargo.toml",
          "Gemfile",
          "pom.xml",
          "settings.gradle",
          "settings.gradle.kts");
  private static final List<String> WORKSPACES =
      List.of("pnpm-workspace.yaml", "turbo.json", "nx.json", "lerna.json", "go.work");
  private static final Pattern ABOVE = Pattern.compile("\\.\\./");
  private static final Pattern WORKSPACE =
      Pattern.compile(
          "\"workspaces\"\\s*:|^\\[(?:workspace|tool\\.uv\\.workspace)", Pattern.MULTILINE);

  private Neighbors() {}

  /**
   * @param directory the folder; empty: the program is at the top
   */
  public static boolean areNeeded(SourceFiles source, String directory) {
    if (directory.isEmpty()) {
      return false;
    }
    var program = source.in(directory);
    return MANIFESTS.stream().anyMatch(name -> program.contains(name, ABOVE))
        || WORKSPACES.stream().anyMatch(source::has)
        || MANIFESTS.stream().anyMatch(name -> source.contains(name, WORKSPACE));
  }
}
