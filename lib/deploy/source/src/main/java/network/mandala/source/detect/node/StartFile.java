package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.source.SourceFiles;

/** The file that starts a program, where no script says it. */
final class StartFile {
  private static final List<String> NAMES = List.of("index", "server", "app", "main");
  private static final List<String> FOLDERS =
      List.of("", "src/", "dist/", "build/", "lib/", "bin/", "server/", "api/");
  private static final List<String> ENDINGS = List.of(".js", ".mjs", ".cjs", ".ts", ".mts");
  private static final Pattern CODE = Pattern.compile(".*\\.([cm]?js|[cm]?ts)");

  /** Configuration, tests and declarations run nothing by themselves. */
  private static final Pattern ASIDE =
      Pattern.compile(".*\\.(config|conf|test|spec|d|setup|stories)\\.\\w+|\\..*");

  private static final Pattern SERVER =
      Pattern.compile(
          "\\.listen\\(|createServer\\(|\\bserve\\(|Bun\\.serve|process\\.env|\\.launch\\(|\\.login\\(|require\\(|from\\s+['\"]node:");

  private StartFile() {}

  /** What package.json calls main, as Node.js would find it. */
  static Optional<Found<String>> main(Project project) {
    return Stream.of("main", "module")
        .flatMap(field -> project.json().text(field).stream())
        .map(file -> file.replaceFirst("^\\./", ""))
        .flatMap(file -> existing(project.files(), file).stream())
        .map(file -> new Found<>(file, PackageJson.NAME))
        .findFirst();
  }

  /** The file of the source that a command runs, also when a build changes it before. */
  static Optional<String> of(Project project, String command) {
    var words = CommandLine.parts(command).getLast().invocation();
    return words.reversed().stream()
        .filter(word -> !word.startsWith("-"))
        .flatMap(
            word ->
                existing(project.files(), word).or(() -> source(project.files(), word)).stream())
        .findFirst();
  }

  /** The file itself, or the one that Node.js takes for it. */
  static Optional<String> existing(SourceFiles files, String name) {
    String file = SourceText.normalize(name);
    String folder = file.isEmpty() ? "" : file + "/";
    return files.first(file, file + ".js", file + ".cjs", folder + "index.js");
  }

  /** What Node.js runs when it is only given the folder. */
  static Optional<Found<String>> usualOfNode(Project project) {
    return main(project)
        .or(() -> project.files().first("index.js").map(file -> new Found<>(file, file)));
  }

  /** The first of the names that most programs use. */
  static Optional<Found<String>> usual(Project project) {
    return main(project).or(() -> named(project).findFirst());
  }

  /** The first of them that waits for connections. */
  static Optional<Found<String>> listening(Project project) {
    return Stream.concat(main(project).stream(), named(project))
        .filter(file -> project.files().text(file.value()).filter(SourceCode::listens).isPresent())
        .findFirst();
  }

  private static Stream<Found<String>> named(Project project) {
    var names =
        FOLDERS.stream()
            .flatMap(folder -> NAMES.stream().map(name -> folder + name))
            .flatMap(name -> ENDINGS.stream().map(ending -> name + ending));
    return Stream.concat(Stream.of("bin/www"), names)
        .filter(project.files()::has)
        .map(file -> new Found<>(file, file));
  }

  /** The only file at the top that looks like a program. */
  static Optional<Found<String>> only(SourceFiles files) {
    var fitting =
        files
            .atTop()
            .filter(file -> CODE.matcher(file).matches() && !ASIDE.matcher(file).matches())
            .filter(file -> files.contains(file, SERVER))
            .toList();
    return fitting.size() == 1
        ? Optional.of(new Found<>(fitting.getFirst(), fitting.getFirst()))
        : Optional.empty();
  }

  /** The source of a file that a build makes: {@code src/main.ts} of {@code dist/main.js}. */
  static Optional<String> source(SourceFiles files, String file) {
    if (files.has(file)) {
      return Optional.of(file);
    }
    String stem = SourceText.normalize(file).replaceFirst("\\.[cm]?js$", "");
    String below = stem.replaceFirst("^(dist|build|out|lib|\\.build)/", "");
    return Stream.of(
            stem,
            below,
            "src/" + below,
            below.replaceFirst("^src/", ""),
            below.replaceFirst("/([^/]+)$", "/src/$1"),
            "server/" + below)
        .flatMap(
            name ->
                Stream.of(".ts", ".mts", ".js", ".mjs", ".tsx", "/index.ts").map(end -> name + end))
        .filter(files::has)
        .findFirst();
  }
}
