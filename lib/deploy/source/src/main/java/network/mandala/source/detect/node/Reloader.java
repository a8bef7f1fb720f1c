package network.mandala.source.detect.node;

import static java.util.function.Predicate.not;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Programs that start another one again when its files change or when it ends: a pod does that. */
final class Reloader {
  private static final Set<String> NAMES =
      Set.of(
          "nodemon",
          "node-dev",
          "supervisor",
          "forever",
          "pm2",
          "ts-node-dev",
          "tsnd",
          "tsx",
          "node",
          "bun");
  private static final Set<String> WITH_VALUE =
      Set.of(
          "-w",
          "--watch",
          "-e",
          "--ext",
          "-i",
          "--ignore",
          "-d",
          "--delay",
          "-s",
          "--signal",
          "--config",
          "--cwd",
          "--name",
          "-n",
          "--instances",
          "--watch-path",
          "--debounce");

  private Reloader() {}

  /** The command that it would run; empty: it is no such program. */
  static Optional<String> without(CommandLine command, Project project) {
    String name = command.program();
    if (!NAMES.contains(name)) {
      return Optional.empty();
    }
    var arguments = command.invocation();
    arguments.removeFirst();
    String started =
        switch (name) {
          case "tsx" ->
              arguments.remove("watch")
                  ? "tsx "
                      + join(
                          arguments.stream().filter(not("--clear-screen=false"::equals)).toList())
                  : "";
          case "node", "bun" -> {
            var kept =
                arguments.stream()
                    .filter(
                        word -> !word.matches("--(watch|hot|watch-path=.*|watch-preserve-output)"))
                    .toList();
            yield kept.size() < arguments.size() ? name + " " + join(kept) : "";
          }
          case "ts-node-dev", "tsnd" ->
              arguments.stream()
                  .filter(word -> word.matches(".*\\.[cm]?tsx?"))
                  .findFirst()
                  .map(file -> FileRunner.command(project, file))
                  .orElse("");
          default -> supervised(arguments, project);
        };
    return Optional.of(started)
        .filter(text -> !text.isBlank())
        .map(text -> (command.before() + text).strip());
  }

  private static String supervised(List<String> arguments, Project project) {
    var kept = new ArrayList<String>();
    String program = "node";
    var words = arguments.iterator();
    while (words.hasNext()) {
      String word = words.next();
      if ((word.equals("-x") || word.equals("--exec")) && words.hasNext()) {
        program = words.next();
      } else if (word.startsWith("--exec=")) {
        program = word.substring("--exec=".length());
      } else if (WITH_VALUE.contains(word) && words.hasNext()) {
        words.next();
      } else if ((word.equals("-r") || word.equals("--require")) && words.hasNext()) {
        kept.add("-r " + words.next());
      } else if (word.matches("--(inspect.*|import=.*|env-file.*|no-warnings|experimental-.*)")
          || !word.startsWith("-")) {
        kept.add(word);
      }
    }
    if (!kept.isEmpty() && kept.getFirst().matches("start|restart")) {
      kept.removeFirst();
    }
    if (!program.equals("node")) {
      return (program + " " + join(kept)).strip();
    }
    if (kept.isEmpty()) {
      return StartFile.usualOfNode(project)
          .map(file -> FileRunner.command(project, file.value()))
          .orElse("");
    }
    return kept.size() == 1 ? FileRunner.command(project, kept.getFirst()) : "node " + join(kept);
  }

  private static String join(List<String> words) {
    return words.stream()
        .map(word -> word.matches("[\\w./:=@%+,$ -]+") ? word : "'" + word + "'")
        .collect(Collectors.joining(" "));
  }
}
