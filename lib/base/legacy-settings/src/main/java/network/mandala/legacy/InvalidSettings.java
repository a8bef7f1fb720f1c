package network.mandala.legacy;

import java.util.List;

/**
 * Variables are not in their right form. The message has a line for each, and none of the values.
 */
public final class InvalidSettings extends IllegalArgumentException {
  private final transient List<String> problems;

  InvalidSettings(List<String> problems) {
    super(String.join("\n", problems));
    this.problems = List.copyOf(problems);
  }

  /** Each as {@code NAME: must be FORM}, in the order of the table. */
  public List<String> problems() {
    return problems;
  }
}
