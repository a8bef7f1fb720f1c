package network.mandala.cli.console;

import java.util.function.UnaryOperator;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** The option {@code --yes} of commands that destroy data. Only users at a terminal are asked. */
public final class ConfirmOption {
  @Option(
      names = {"-y", "--yes"},
      description = "Do not ask for confirmation on a terminal.")
  private boolean yes;

  /** Fails unless the user agrees. */
  public void require(String question) {
    if (hasTerminal()) {
      require(question, prompt -> System.console().readLine("%s", prompt));
    }
  }

  /** For what cannot be undone: without a terminal, {@code --yes} is needed. */
  public void requireExplicit(String loss) {
    requirePossible(loss);
    require("Delete " + loss + "?");
  }

  /** Fails before any work if the question that follows could not be asked. */
  public void requirePossible(String loss) {
    if (!yes && !hasTerminal()) {
      throw new Failure("this deletes " + loss + ": confirm it with --yes");
    }
  }

  private static boolean hasTerminal() {
    return System.console() != null && System.console().isTerminal();
  }

  /** {@code user} answers null at the end of input. */
  void require(String question, UnaryOperator<String> user) {
    if (yes) {
      return;
    }
    var answer = user.apply(question + " [y/N] ");
    if (answer == null || !answer.strip().matches("(?i)y|yes")) {
      throw new Failure("not confirmed; nothing was changed");
    }
  }
}
