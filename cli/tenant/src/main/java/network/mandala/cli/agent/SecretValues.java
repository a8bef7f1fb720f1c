package network.mandala.cli.agent;

import java.util.Map;
import java.util.function.UnaryOperator;
import network.mandala.terminal.Failure;

/** Reads {@code NAME=VALUE}, or finds the value of a {@code NAME}. No message has a value. */
final class SecretValues {
  private final UnaryOperator<String> environment;
  private final UnaryOperator<String> person;

  /**
   * @param environment null for a variable that is not set
   * @param person is asked for the value of a name; null: there is nobody
   */
  SecretValues(UnaryOperator<String> environment, UnaryOperator<String> person) {
    this.environment = environment;
    this.person = person;
  }

  void read(String secret, Map<String, String> values) {
    int equals = secret.indexOf('=');
    if (equals >= 0) {
      values.put(secret.substring(0, equals), secret.substring(equals + 1));
    } else {
      values.put(secret, find(secret));
    }
  }

  private String find(String name) {
    var value = environment.apply(name);
    if (value == null) {
      value = person.apply(name);
    }
    if (value == null || value.isEmpty()) {
      throw new Failure(
          "secret %s has no value: set the variable %s in your environment, or use --secret-file"
              .formatted(name, name));
    }
    return value;
  }

  /** On a terminal, where what is typed is not shown. */
  static String ask(String name) {
    var console = System.console();
    if (console == null || !console.isTerminal()) {
      return null;
    }
    var typed = console.readPassword("%s: ", name);
    return typed == null ? null : new String(typed);
  }
}
