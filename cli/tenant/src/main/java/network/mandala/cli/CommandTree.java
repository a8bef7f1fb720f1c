package network.mandala.cli;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.terminal.Insertion;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;

/** Builds only the commands that the arguments name: building all takes most of a short run. */
final class CommandTree {
  private final List<Insertion> insertions;

  /** An insertion names the root or one of its groups. */
  CommandTree(List<Insertion> insertions) {
    this.insertions = List.copyOf(insertions);
  }

  /** Adds the command that the first argument names, or all if it names none. */
  void add(CommandLine parent, List<Class<?>> declared, List<String> arguments) {
    var commands = withInserted(parent.getCommandSpec().qualifiedName(), declared);
    find(commands, arguments)
        .ifPresentOrElse(
            named -> addNamed(parent, named, arguments.subList(1, arguments.size())),
            () -> commands.forEach(type -> addListed(parent, type)));
  }

  /** Picocli runs no model transformer for a command that it gets as a class. */
  private void addListed(CommandLine parent, Class<?> type) {
    var command = type.getAnnotation(Command.class);
    var children = children(parent, command);
    boolean hasInserted = children.size() > command.subcommands().length;
    parent.addSubcommand(hasInserted ? wholeGroup(type, children) : type);
  }

  private void addNamed(CommandLine parent, Class<?> type, List<String> arguments) {
    var command = type.getAnnotation(Command.class);
    var declared = List.of(command.subcommands());
    var children = children(parent, command);
    if (Runnable.class.isAssignableFrom(type) || find(children, arguments).isEmpty()) {
      parent.addSubcommand(
          children.equals(declared) ? new CommandLine(type) : wholeGroup(type, children));
      return;
    }
    var group =
        new CommandLine(CommandSpec.create().name(command.name()).aliases(command.aliases()));
    parent.addSubcommand(group);
    add(group, declared, arguments);
  }

  /** Picocli only appends, so the declared commands are removed and added again in their turn. */
  private static CommandLine wholeGroup(Class<?> type, List<Class<?>> children) {
    var group = new CommandLine(type);
    for (var child : children) {
      var built =
          group.getCommandSpec().removeSubcommand(child.getAnnotation(Command.class).name());
      group.addSubcommand(built == null ? new CommandLine(child) : built);
    }
    return group;
  }

  private List<Class<?>> children(CommandLine parent, Command command) {
    var group = parent.getCommandSpec().qualifiedName() + " " + command.name();
    return withInserted(group, List.of(command.subcommands()));
  }

  private List<Class<?>> withInserted(String group, List<Class<?>> declared) {
    var commands = new ArrayList<>(declared);
    for (var insertion : insertions) {
      if (insertion.group().equals(group)) {
        int index =
            find(commands, List.of(insertion.before()))
                .map(commands::indexOf)
                .orElse(commands.size());
        commands.addAll(index, insertion.commands());
      }
    }
    return commands;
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
