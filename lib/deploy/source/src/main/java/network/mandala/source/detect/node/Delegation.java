package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.plan.Found;

/**
 * A start script that only leads to a program in another folder.
 *
 * @param folder with a package.json of its own
 * @param command what runs there; empty: its own start script
 */
record Delegation(String folder, Optional<Found<String>> command) {
  private static final String[] FOLDER_OPTIONS = {"--prefix", "-C", "--cwd", "--dir"};
  private static final String[] PACKAGE_OPTIONS = {
    "--workspace", "-w", "--filter", "-F", "--scope", "--project"
  };

  static Optional<Delegation> of(Project root, Found<String> command) {
    var parts = CommandLine.parts(command.value());
    var first = parts.getFirst();
    if (first.program().equals("cd") && parts.size() > 1) {
      String folder = SourceText.normalize(first.verb());
      return root.files().has(folder + "/" + PackageJson.NAME)
          ? Optional.of(inFolder(root, folder, parts.subList(1, parts.size()), command.from()))
          : Optional.empty();
    }
    if (parts.size() > 1 || !first.program().matches("npm|yarn|pnpm|bun|turbo|lerna|nx")) {
      return Optional.empty();
    }
    return folder(root, first)
        .map(
            folder ->
                new Delegation(folder, script(first).map(run -> new Found<>(run, command.from()))));
  }

  private static Delegation inFolder(
      Project root, String folder, List<CommandLine> rest, String from) {
    var inside = new Scripts(root.member(folder));
    boolean ownStart =
        rest.size() == 1 && inside.called(rest.getFirst()).filter("start"::equals).isPresent();
    String text = rest.stream().map(CommandLine::text).collect(Collectors.joining(" && "));
    return new Delegation(
        folder, ownStart ? Optional.empty() : Optional.of(new Found<>(text, from)));
  }

  private static Optional<String> folder(Project root, CommandLine command) {
    var folder =
        command
            .option(FOLDER_OPTIONS)
            .map(SourceText::normalize)
            .filter(path -> root.files().has(path + "/" + PackageJson.NAME));
    var words = command.invocation();
    boolean named = words.size() > 2 && words.get(1).equals("workspace");
    return folder
        .or(() -> command.option(PACKAGE_OPTIONS))
        .or(() -> named ? Optional.of(words.get(2)) : Optional.empty())
        .flatMap(name -> folder.or(() -> root.workspace().folder(root.files(), name)));
  }

  /** Another script than start. */
  private static Optional<String> script(CommandLine command) {
    var words = command.invocation();
    return words.contains("start")
        ? Optional.empty()
        : words.stream()
            .skip(1)
            .filter(word -> word.matches("(start|serve|prod|server|api|web)[\\w:-]*"))
            .findFirst()
            .map(name -> "npm run " + name);
  }

  /** Whether it starts all programs of a workspace at once. */
  static boolean isForAll(Found<String> command) {
    var line = new CommandLine(command.value());
    return line.program().matches("turbo|lerna|nx|moon")
        || line.program().matches("npm|yarn|pnpm|bun")
            && line.has("--workspaces", "-ws", "-r", "--recursive", "workspaces", "--parallel");
  }
}
