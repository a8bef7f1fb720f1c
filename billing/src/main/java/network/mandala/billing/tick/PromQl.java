package network.mandala.billing.tick;

import java.time.Duration;
import java.util.Collection;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Builds PromQL queries. */
final class PromQl {

  private PromQl() {}

  /** Raw samples in a range that ends at the query time. */
  static String range(String selector, Duration range) {
    return "%s[%dms]".formatted(selector, range.toMillis());
  }

  /** The last value of each series in such a range. */
  static String last(String selector, Duration range) {
    return "last_over_time(%s)".formatted(range(selector, range));
  }

  /** When one of the series has last had a sample. */
  static String newest(String selector) {
    return "max(timestamp(%s))".formatted(selector);
  }

  /**
   * The claims that have a file system of their own in such a range. For a folder, a kubelet
   * reports the whole disk or share, which is larger than the volume. The tenth allows for
   * rounding.
   *
   * @param fileSystems selects the capacities that kubelets report
   * @param volumes selects those that the operator reports
   */
  static String withOwnFileSystem(String fileSystems, String volumes, Duration range) {
    return """
        min by (namespace, persistentvolumeclaim) (min_over_time(%s))
        <= 1.1 * max by (namespace, persistentvolumeclaim)
        (label_replace(max_over_time(%s), "namespace", "$1", "exported_namespace", "(.+)"))"""
        .formatted(range(fileSystems, range), range(volumes, range));
  }

  static String selector(String metric, String... matchers) {
    return metric
        + java.util.Arrays.stream(matchers)
            .filter(matcher -> !matcher.isBlank())
            .collect(Collectors.joining(",", "{", "}"));
  }

  /** Narrows a selector that has matchers. */
  static String ofPods(String selector, Collection<String> pods) {
    return selector.substring(0, selector.length() - 1) + "," + isOneOf("pod", pods) + "}";
  }

  static String startsWith(String label, String... prefixes) {
    return "%s=~\"%s\""
        .formatted(
            label,
            Stream.of(prefixes)
                .map(prefix -> literal(prefix) + ".+")
                .collect(Collectors.joining("|")));
  }

  static String isOneOf(String label, Collection<String> values) {
    return "%s=~\"%s\""
        .formatted(
            label, values.stream().sorted().map(PromQl::literal).collect(Collectors.joining("|")));
  }

  /** Escapes text for a quoted regular expression. */
  private static String literal(String text) {
    var literal = new StringBuilder();
    text.codePoints()
        .forEach(
            c -> {
              if (Character.isLetterOrDigit(c) || c == '-' || c == '_' || c == '/') {
                literal.appendCodePoint(c);
              } else {
                literal.append("\\\\x{").append(Integer.toHexString(c)).append('}');
              }
            });
    return literal.toString();
  }
}
