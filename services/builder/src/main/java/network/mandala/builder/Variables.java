package network.mandala.builder;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** Reads environment variables; all that is wrong with them is said at once. */
final class Variables {
  private final Map<String, String> environment;
  private final List<String> problems = new ArrayList<>();

  Variables(Map<String, String> environment) {
    this.environment = environment;
  }

  /**
   * @param absent what counts when it is not set; null: it must be
   * @param placeholder stands for one that is wrong until that is said
   */
  <T> T read(String name, String absent, Function<String, T> parse, T placeholder) {
    String text = environment.getOrDefault(name, absent);
    if (text == null || text.isEmpty()) {
      problems.add(name + ": is not set");
      return placeholder;
    }
    try {
      return parse.apply(text);
    } catch (IllegalArgumentException e) {
      problems.add(name + ": " + e.getMessage());
      return placeholder;
    }
  }

  /** Empty if it is not set. */
  <T> Optional<T> optional(String name, Function<String, T> parse, T placeholder) {
    return environment.containsKey(name)
        ? Optional.of(read(name, null, parse, placeholder))
        : Optional.empty();
  }

  String text(String name, String absent) {
    return environment.getOrDefault(name, absent);
  }

  void failIfAnyProblem() {
    if (!problems.isEmpty()) {
      throw new BuildFailed(
          Reason.BUILDER_FAULT,
          "The builder is misconfigured: " + String.join("; ", problems) + ".");
    }
  }
}
