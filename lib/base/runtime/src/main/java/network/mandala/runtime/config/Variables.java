package network.mandala.runtime.config;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Reads settings from environment variables and collects every problem, for programs without a
 * configuration file. An empty variable counts as unset.
 */
public final class Variables {
  private final Map<String, String> environment;
  private final String prefix;
  private final List<String> problems = new ArrayList<>();

  public Variables(Map<String, String> environment, String prefix) {
    this.environment = environment;
    this.prefix = prefix;
  }

  public String text(String name, String fallback) {
    var value = environment.getOrDefault(prefix + name, "").strip();
    return value.isEmpty() ? fallback : value;
  }

  public int number(String name, int min, int max, int fallback) {
    var text = text(name, Integer.toString(fallback));
    long number = text.matches("[-+]?[0-9]{1,18}") ? Long.parseLong(text) : Long.MIN_VALUE;
    if (number >= min && number <= max) {
      return (int) number;
    }
    reject(name, "must be %d..%d, was %s".formatted(min, max, text));
    return fallback;
  }

  public void reject(String name, String problem) {
    problems.add(prefix + name + ": " + problem);
  }

  /** Throws {@link ConfigProblems} with one line per problem. */
  public void failIfAnyProblem() {
    if (!problems.isEmpty()) {
      throw new ConfigProblems(problems);
    }
  }
}
