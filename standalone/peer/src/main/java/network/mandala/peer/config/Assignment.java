package network.mandala.peer.config;

import java.util.Arrays;
import java.util.List;

/**
 * A value as it was given, not yet checked.
 *
 * @param origin the key, variable or option, for messages
 * @param values exactly one, unless the setting is a list
 */
public record Assignment(Setting setting, Source source, String origin, List<String> values) {
  /** A later source overrides an earlier one. */
  public enum Source {
    DEFAULT,
    FILE,
    ENVIRONMENT,
    OPTION
  }

  /** Splits a list at commas and spaces. */
  public static Assignment ofText(Setting setting, Source source, String origin, String text) {
    return new Assignment(
        setting,
        source,
        origin,
        setting.rule().shape() == Rule.Shape.LIST
            ? Arrays.stream(text.split("[,\\s]+")).filter(item -> !item.isEmpty()).toList()
            : List.of(text));
  }
}
