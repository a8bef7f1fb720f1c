package network.mandala.legacy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/** Checked values of an older system's variables. Immutable; it never prints them. */
public final class LegacySettings {
  /** The limit for any one value. */
  public static final int MOST_CHARACTERS = 16_384;

  private final Map<String, String> given;

  private LegacySettings(Map<String, String> given) {
    this.given = Map.copyOf(given);
  }

  /**
   * Checks the variables of a table, and ignores all others. A blank value counts as unset.
   *
   * @throws InvalidSettings with all that are wrong
   */
  public static LegacySettings parse(List<Variable<?>> table, Map<String, String> variables) {
    var given = new HashMap<String, String>();
    var problems = new ArrayList<String>();
    for (var variable : table) {
      var text = variables.getOrDefault(variable.name(), "").strip();
      if (text.length() > MOST_CHARACTERS) {
        problems.add("%s: must be at most %d characters".formatted(variable, MOST_CHARACTERS));
      } else if (!text.isEmpty()) {
        try {
          var _ = variable.form().parser().apply(text);
          given.put(variable.name(), text);
        } catch (IllegalArgumentException mayHoldTheValue) {
          problems.add("%s: must be %s".formatted(variable, variable.form().description()));
        }
      }
    }
    if (!problems.isEmpty()) {
      throw new InvalidSettings(problems);
    }
    return new LegacySettings(given);
  }

  /** Whether it was given, rather than left to its default. */
  public boolean isSet(Variable<?> variable) {
    return given.containsKey(variable.name());
  }

  /** The given value, or else the older system's default, if it has one. */
  public <T> Optional<T> find(Variable<T> variable) {
    var text = given.getOrDefault(variable.name(), variable.fallback());
    return text.isEmpty() ? Optional.empty() : Optional.of(variable.form().parser().apply(text));
  }

  /**
   * The value of a variable that has a default.
   *
   * @throws NoSuchElementException if it has none and is unset
   */
  public <T> T get(Variable<T> variable) {
    return find(variable).orElseThrow(() -> new NoSuchElementException(variable + " is not set"));
  }
}
