package network.mandala.source.detect.host;

import java.util.Collection;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import network.mandala.text.ShellWords;

/** What can be seen in a command for a shell, and how commands are joined. */
public final class CommandLine {
  private static final Pattern OPERATOR = Pattern.compile("[;&|\\n(){}`]");
  private static final Pattern COMMENT = Pattern.compile("\\s#[^'\"]*$");
  private static final Pattern ASSIGNMENT = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*=.*");
  private static final Pattern PORT = Pattern.compile("\\$(PORT\\b|\\{PORT\\b)");
  private static final Pattern LITERAL_PORT =
      Pattern.compile(
          "(?:^|\\s)(?:PORT=|(?:--?(?:[A-Za-z.-]*[.-])?port|--bind|--listen|-p|-b|-l|runserver)[ =]?"
              + "['\"]?(?:[A-Za-z0-9.:*\\[\\]-]*:)?|0\\.0\\.0\\.0:)"
              + "(\\d{2,5})(?![\\w./])");

  private static final Pattern MIGRATION =
      Pattern.compile(
          "\\b(migrate|alembic upgrade|db upgrade|db:prepare|db[ :]push|drizzle-kit push)\\b");

  /** What a shell does itself, so that exec finds no program of that name. */
  private static final Set<String> BUILT_IN =
      Set.of("cd", "exec", "export", "set", "source", ".", "eval", "if", "while", "for", "[", "!");

  private CommandLine() {}

  /** Whether it passes on the port that it is given. */
  public static boolean usesPort(String command) {
    return PORT.matcher(command).find();
  }

  /** Whether a step of it changes the tables of a database. */
  public static boolean migrates(String command) {
    return MIGRATION.matcher(command).find() && !command.contains(" install ");
  }

  /** The port that is written out in it, as in {@code --port 8000}. */
  public static Optional<Integer> port(String command) {
    var number = LITERAL_PORT.matcher(command);
    if (usesPort(command) || !number.find()) {
      return Optional.empty();
    }
    int port = Integer.parseInt(number.group(1));
    return port > 0 && port < 65536 ? Optional.of(port) : Optional.empty();
  }

  /** A command that runs before another one, which takes the place of the shell if it can. */
  public static String before(String first, String then) {
    String early = COMMENT.matcher(first.strip()).replaceFirst("");
    if (OPERATOR.matcher(early).find()) {
      early = "(" + early + ")";
    }
    return early + " && " + replacingShell(then.strip());
  }

  private static String replacingShell(String command) {
    String word = command.split("\\s", 2)[0];
    if (OPERATOR.matcher(command).find() || BUILT_IN.contains(word)) {
      return command;
    }
    return ASSIGNMENT.matcher(word).matches() ? "exec env " + command : "exec " + command;
  }

  /** Commands that each start in the same folder, and of which each has to end well. */
  static String inTurn(Collection<String> commands) {
    if (commands.size() == 1) {
      return commands.iterator().next();
    }
    return commands.stream()
        .map(command -> OPERATOR.matcher(command).find() ? "(" + command + ")" : command)
        .collect(Collectors.joining(" && "));
  }

  /** Words that a program gets as they are, written for a shell. */
  public static String quoted(Collection<String> words) {
    return words.stream().map(ShellWords::quote).collect(Collectors.joining(" "));
  }
}
