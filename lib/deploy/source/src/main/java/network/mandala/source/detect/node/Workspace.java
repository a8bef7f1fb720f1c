package network.mandala.source.detect.node;

import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mandala.source.MemberMatcher;
import network.mandala.source.SourceFiles;
import network.mandala.text.Glob;
import org.snakeyaml.engine.v2.api.Load;
import org.snakeyaml.engine.v2.api.LoadSettings;
import org.snakeyaml.engine.v2.exceptions.YamlEngineException;

/**
 * Packages that are installed together, by the package.json above them.
 *
 * @param folders of the packages; empty: it is none
 */
record Workspace(Set<String> folders) {
  private static final String SETTINGS = "pnpm-workspace.yaml";

  static Workspace of(SourceFiles files, PackageJson json, MemberMatcher matcher) {
    var patterns = new LinkedHashSet<String>();
    var listed = json.root().path("workspaces");
    (listed.isArray() ? listed : listed.path("packages"))
        .forEach(one -> patterns.add(one.asText()));
    files.text(SETTINGS).ifPresent(text -> patterns.addAll(packages(text)));
    var taken =
        patterns.stream().filter(one -> !one.startsWith("!")).map(Workspace::pattern).toList();
    var left =
        patterns.stream()
            .filter(one -> one.startsWith("!"))
            .map(one -> pattern(one.substring(1)))
            .toList();
    var folders =
        files.paths().stream()
            .filter(path -> path.endsWith("/" + PackageJson.NAME))
            .map(path -> path.substring(0, path.length() - PackageJson.NAME.length() - 1))
            .filter(folder -> matcher.matches(taken, folder) && !matcher.matches(left, folder))
            .collect(Collectors.toCollection(TreeSet::new));
    return new Workspace(folders);
  }

  private static List<String> packages(String yaml) {
    try {
      return new Load(LoadSettings.builder().build()).loadFromString(yaml) instanceof Map<?, ?> all
              && all.get("packages") instanceof List<?> packages
          ? packages.stream().map(String::valueOf).toList()
          : List.of();
    } catch (YamlEngineException | StackOverflowError _) {
      return List.of();
    }
  }

  private static Glob pattern(String glob) {
    String plain = glob.replaceFirst("^\\./", "").replaceFirst("(?<!/)/++$", "");
    return Glob.withAlternatives(plain);
  }

  boolean exists() {
    return !folders.isEmpty();
  }

  /** The folder of a package that is called by its name or by its path. */
  Optional<String> folder(SourceFiles files, String nameOrPath) {
    String wanted = nameOrPath.replaceAll("\\.\\.\\.|^\\./|/$", "");
    return folders.stream()
        .filter(folder -> folder.equals(wanted) || name(files, folder).equals(wanted))
        .findFirst();
  }

  private static String name(SourceFiles files, String folder) {
    return PackageJson.read(files.in(folder)).text("name").orElse("");
  }

  /** The packages of this workspace that one needs, each after those that it needs itself. */
  Set<String> neededBy(SourceFiles files, String folder) {
    var needed = new LinkedHashSet<String>();
    collect(files, folder, new TreeSet<>(), needed);
    needed.remove(folder);
    return needed;
  }

  private void collect(SourceFiles files, String folder, Set<String> seen, Set<String> needed) {
    if (!seen.add(folder)) {
      return;
    }
    var json = PackageJson.read(files.in(folder));
    for (String other : folders) {
      if (json.dependsOn(name(files, other))) {
        collect(files, other, seen, needed);
      }
    }
    needed.add(folder);
  }
}
