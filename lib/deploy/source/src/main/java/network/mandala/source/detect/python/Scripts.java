package network.mandala.source.detect.python;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.source.SourceFiles;

/** The commands that pyproject.toml names. */
final class Scripts {
  private static final List<String> STARTS =
      List.of("start", "serve", "server", "web", "run", "main", "run_crew", "kickoff");

  /** With these, a command wants to be told what to do. */
  private static final Set<String> TOOLS =
      Set.of("click", "typer", "fire", "argparse", "docopt", "cyclopts");

  private Scripts() {}

  /** The one that starts the program, when it is clear which one that is. */
  static Optional<Start> start(SourceFiles all, PythonFiles files) {
    JsonNode project = Toml.read(all, "pyproject.toml");
    Map<String, String> scripts = new LinkedHashMap<>();
    List.of(
            project.path("project").path("scripts"),
            project.path("tool").path("poetry").path("scripts"))
        .forEach(
            table ->
                table
                    .properties()
                    .forEach(one -> scripts.put(one.getKey(), one.getValue().asText())));
    Optional<String> name =
        scripts.size() == 1
            ? scripts.keySet().stream().findFirst()
            : STARTS.stream().filter(scripts::containsKey).findFirst();
    return name.flatMap(
        found -> {
          var file = file(scripts.get(found), files);
          var behind = file.map(files::withImports).orElse(List.of());
          boolean listens = Listening.of(behind).isPresent();
          boolean tool = behind.stream().anyMatch(one -> one.importsAny(TOOLS));
          return file.isEmpty() || tool && !listens
              ? Optional.empty()
              : Optional.of(StartSearch.classified(Start.of(found, "pyproject.toml"), behind));
        });
  }

  private static Optional<PythonFile> file(String target, PythonFiles files) {
    String path = target.split(":", 2)[0].strip().replace('.', '/');
    return List.of("", "src/").stream()
        .flatMap(
            root -> List.of(path + ".py", path + "/__init__.py").stream().map(end -> root + end))
        .filter(files::has)
        .map(files::file)
        .findFirst();
  }
}
