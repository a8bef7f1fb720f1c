package network.mandala.cli;

import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Builds only the commands that the arguments name: building all takes most of a short run. */
final class CommandTree {
  private CommandTree() {}

  /** Adds the command that the first argument names, or all if it names none. */
  static void add(CommandLine parent, List<Class<?>> commands, List<String> arguments) {
    find(commands, arguments)
        .ifPresentOrElse(
            named -> parent.addSubcommand(build(named, arguments.subList(1, arguments.size()))),
            () -> commands.forEach(parent::addSubcommand));
  }

  private static CommandLine build(Class<?> type, List<String> arguments) {
    var command = type.getAnnotation(Command.class);
    var children = List.of(command.subcommands());
    if (Runnable.class.isAssignableFrom(type) || find(children, arguments).isEmpty()) {
      return new CommandLine(type);
    }
    var group =
        new CommandLine(CommandSpec.create().name(command.name()).aliases(command.aliases()));
    add(group, children, arguments);
    return group;
  }

  private static Optional<Class<?>> find(List<Class<?>> commands, List<String> arguments) {
    return commands.stream()
        .filter(type -> !arguments.isEmpty() && isCalled(type, arguments.getFirst()))
        .findFirst();
  }

  private static boolean isCalled(Class<?> type, String word) {
    var command = type.getAnnotation(Command.class);
    return command.name().equals(word) || List.of(command.aliases()).contains(word);
  }
}
