package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.source.MemberMatcher;
import network.mandala.source.SourceFiles;

/** A folder with its package.json and what installs its packages. */
record Project(
    SourceFiles files,
    PackageJson json,
    PackageManagerChoice manager,
    Workspace workspace,
    MemberMatcher matcher) {

  static Project in(SourceFiles files) {
    return in(files, new MemberMatcher());
  }

  private static Project in(SourceFiles files, MemberMatcher matcher) {
    var json = PackageJson.read(files);
    return new Project(
        files,
        json,
        PackageManagerChoice.of(files, json),
        Workspace.of(files, json, matcher),
        matcher);
  }

  /** A folder that is installed by itself. Its workspace counts toward this project's limit. */
  Project nested(String folder) {
    return in(files.in(folder), matcher);
  }

  /** A package of its workspace. */
  Project member(String folder) {
    var inside = files.in(folder);
    return new Project(inside, PackageJson.read(inside), manager, workspace, matcher);
  }

  /** Whether there is anything to install. */
  boolean hasPackages(boolean development) {
    return workspace.exists()
        || !json.dependencies().isEmpty()
        || development && !json.developmentDependencies().isEmpty();
  }

  /**
   * Whether packages can be taken out again. Only npm leaves the rest as it is in a workspace, and
   * what Prisma has put between the packages.
   */
  boolean canPrune() {
    return !json.developmentDependencies().isEmpty()
        && (manager.manager() == PackageManager.NPM
            || !workspace.exists() && !json.dependsOn("@prisma/client"));
  }

  /** The name of a configuration file that may end in several ways. */
  Optional<String> configurationFile(String... names) {
    return Stream.of(names)
        .flatMap(
            name ->
                Stream.of(".js", ".mjs", ".cjs", ".ts", ".mts", ".cts", ".json")
                    .map(ending -> name + ending))
        .filter(files::has)
        .findFirst();
  }

  /** The text of such a file without its comments; empty text: there is none. */
  String configuration(String... names) {
    return configurationFile(names)
        .flatMap(files::text)
        .map(SourceText::withoutComments)
        .orElse("");
  }

  /** Where a fact comes from that a configuration file may say. */
  String configurationSource(String... names) {
    return configurationFile(names).orElse(PackageJson.NAME);
  }
}
