package network.mandala.cli.agent;

import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Table;
import network.mandala.tenant.api.view.Variable;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The variables of an Agent. Errors never repeat an argument, which may be a value. */
@Command(
    name = "env",
    description = "Shows and changes an agent's variables and secrets, without a build.")
final class EnvCommand {
  private static final Pattern NAME = Pattern.compile("[A-Za-z_]\\w*");

  @Spec private CommandSpec command;

  @Command(
      name = "list",
      aliases = "ls",
      description = "Lists the names of variables and secrets.",
      mixinStandardHelpOptions = true)
  void list(
      @Mixin OutputOption output,
      @Mixin TargetOption target,
      @Mixin AgentReference reference,
      @Option(names = "--show-values", description = "Show values too, except those of secrets.")
          boolean showValues) {
    try (var at = target.open()) {
      var operations = at.project(reference.project()).variables();
      var variables =
          showValues ? operations.values(reference.name()) : operations.list(reference.name());
      output.console().answer(() -> table(variables), variables);
    }
  }

  @Command(
      name = "set",
      description = "Sets variables and secrets, and restarts the pods. Later pushes keep them.",
      mixinStandardHelpOptions = true)
  void set(
      @Mixin ChangeOptions change,
      @Mixin SecretOptions secretOptions,
      @Parameters(
              index = "1..*",
              paramLabel = "KEY=VALUE",
              description = "Variables that readers of the agent may see.")
          List<String> assignments,
      @Option(
              names = "--unset",
              paramLabel = "KEY",
              description = "Remove this one in the same release; may be repeated.")
          Set<String> unset,
      @Option(
              names = "--unpin",
              description = "End a rollback, and run the newest source with these variables.")
          boolean unpin) {
    var variables = new TreeMap<String, String>();
    for (var assignment : Objects.requireNonNullElse(assignments, List.<String>of())) {
      var parts = assignment.split("=", 2);
      if (parts.length < 2 || !NAME.matcher(parts[0]).matches()) {
        throw usage(
            "set",
            "Write KEY=VALUE; a key has letters, digits and _, and does not start with a digit");
      }
      variables.put(parts[0], parts[1]);
    }
    var secrets = secretOptions.read(variables.keySet());
    if (change.agent().contains("=") || (variables.isEmpty() && secrets.isEmpty())) {
      throw usage("set", "Name the agent, then KEY=VALUE or --secret NAME");
    }
    requireNames("set", Objects.requireNonNullElse(unset, Set.of()));
    // What is not given stays null, and is not sent: an older bridge would refuse it.
    change.run(
        (project, agent) ->
            project.variables().set(agent, variables, secrets, unset, null, unpin ? true : null),
        "updated");
  }

  @Command(
      name = "unset",
      description = "Removes variables and secrets, and restarts the pods.",
      mixinStandardHelpOptions = true)
  void unset(
      @Mixin ChangeOptions change,
      @Parameters(
              index = "1..*",
              arity = "1..*",
              paramLabel = "KEY",
              description = "Names of variables or secrets.")
          Set<String> names) {
    requireNames("unset", names);
    change.run((project, agent) -> project.variables().unset(agent, names), "updated");
  }

  private void requireNames(String subcommand, Set<String> names) {
    if (!names.stream().allMatch(name -> name.matches("[A-Za-z_][\\w-]*"))) {
      throw usage(subcommand, "Give only names, which have letters, digits and _");
    }
  }

  private ParameterException usage(String subcommand, String message) {
    return new ParameterException(command.subcommands().get(subcommand), message);
  }

  private static String table(Collection<Variable> variables) {
    var table = new Table("NAME", "KIND", "VALUE");
    for (var variable : variables) {
      table.row(
          variable.name(),
          variable.secret() ? "secret" : "plain",
          variable.value() == null ? "(hidden)" : variable.value().replace("\n", "\\n"));
    }
    return table.toString();
  }
}
