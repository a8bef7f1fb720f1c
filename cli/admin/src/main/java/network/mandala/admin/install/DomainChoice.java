package network.mandala.admin.install;

import java.util.Locale;
import java.util.function.UnaryOperator;
import network.mandala.terminal.Failure;

/**
 * The installation's domain: from the option, else from the values, else from the user.
 *
 * @param user answers a prompt; null at the end of input, or if there is no terminal
 */
public record DomainChoice(UnaryOperator<String> user) {
  private static final String PROMPT = "Domain for agents, such as agents.example.com: ";
  private static final String LABEL = "[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?";
  private static final int MAX_LENGTH = 253;
  private static final int ATTEMPTS = 3;

  public static DomainChoice onTerminal() {
    var terminal = System.console();
    return new DomainChoice(
        prompt ->
            terminal != null && terminal.isTerminal() ? terminal.readLine("%s", prompt) : null);
  }

  /**
   * @param option null if it was not given
   * @param inValues empty if no file has one
   */
  public String choose(String option, String inValues) {
    var name = option != null ? normalized(option) : inValues.isEmpty() ? ask() : inValues;
    if (!isDomain(name)) {
      throw new Failure(problem(name) + ": pass one like --domain agents.example.com");
    }
    return name;
  }

  private String ask() {
    var name = "";
    for (int attempt = 0; attempt < ATTEMPTS && !isDomain(name); attempt++) {
      var answer = user.apply(name.isEmpty() ? PROMPT : problem(name) + ". " + PROMPT);
      if (answer == null) {
        break;
      }
      name = normalized(answer);
    }
    return name;
  }

  private static String normalized(String typed) {
    return typed.strip().toLowerCase(Locale.ROOT);
  }

  private static boolean isDomain(String name) {
    return name.length() <= MAX_LENGTH && name.matches(LABEL + "(\\." + LABEL + ")*");
  }

  private static String problem(String name) {
    return name.isEmpty() ? "a domain is needed" : "\"" + name + "\" is not a domain";
  }
}
