package network.mandala.cli.help;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Model.CommandSpec;

/** Finds what a mistyped word may have meant; nothing if no name is close. */
final class Suggestions {
  private static final int MOST = 3;
  private static final int SHORTEST = 3;
  private static final int LONG_WORD = 8;

  /** What other tools call our commands. */
  private static final Map<String, String> SYNONYMS =
      Map.of(
          "deploy",
          "push",
          "ssh",
          "exec",
          "describe",
          "status",
          "get",
          "status",
          "show",
          "get",
          "remove",
          "delete",
          "delete",
          "remove",
          "stop",
          "suspend",
          "start",
          "resume");

  private Suggestions() {}

  static List<String> options(CommandSpec command, String word) {
    return command.optionsMap().keySet().stream()
        .filter(
            name ->
                name.startsWith("--") && isClose(word.replaceFirst("^-+", ""), name.substring(2)))
        .limit(MOST)
        .toList();
  }

  /** Similar names in this group, else the same name one level below. */
  static List<String> commands(CommandSpec group, String word) {
    var close =
        group.subcommands().values().stream()
            .filter(command -> isClose(word, command.getCommandName()));
    var here = names(Stream.concat(named(group, word), close));
    return here.isEmpty()
        ? names(
            group.subcommands().values().stream()
                .flatMap(child -> named(child.getCommandSpec(), word)))
        : here;
  }

  private static Stream<CommandLine> named(CommandSpec group, String word) {
    return Stream.of(word, SYNONYMS.getOrDefault(word, word))
        .map(group.subcommands()::get)
        .filter(Objects::nonNull);
  }

  private static List<String> names(Stream<CommandLine> commands) {
    return commands
        .map(command -> command.getCommandSpec().qualifiedName())
        .distinct()
        .limit(MOST)
        .toList();
  }

  private static boolean isClose(String word, String name) {
    return word.length() >= SHORTEST
        && (name.startsWith(word) || isWithin(word, name, word.length() < LONG_WORD ? 1 : 2));
  }

  /** An edit adds, drops or replaces a letter, or swaps two neighbors. */
  private static boolean isWithin(String a, String b, int edits) {
    if (a.isEmpty() || b.isEmpty()) {
      return a.length() + b.length() <= edits;
    }
    var restOfA = a.substring(1);
    var restOfB = b.substring(1);
    if (a.charAt(0) == b.charAt(0)) {
      return isWithin(restOfA, restOfB, edits);
    }
    boolean swapped = restOfA.indexOf(b.charAt(0)) == 0 && restOfB.indexOf(a.charAt(0)) == 0;
    return edits > 0
        && (isWithin(restOfA, b, edits - 1)
            || isWithin(a, restOfB, edits - 1)
            || isWithin(restOfA, restOfB, edits - 1)
            || (swapped && isWithin(a.substring(2), b.substring(2), edits - 1)));
  }
}
