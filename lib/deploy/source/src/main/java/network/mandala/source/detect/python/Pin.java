package network.mandala.source.detect.python;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.source.DataTable;

/**
 * A line of requirements.txt that names one version, for every Python.
 *
 * @param name in lower case, with hyphens
 */
record Pin(String name, String version, String text) {
  private static final Pattern PIN =
      Pattern.compile(
          "(?im)^[ \\t]*([a-z][\\w.-]*+)(?:\\[[^]]*+])?[ \\t]*==[ \\t]*(\\d{1,4}(?:\\.\\d{1,4}){0,2})(?![^#\\n]*python_(?:full_)?version)");
  private static final List<List<String>> BOUNDS = DataTable.rows(Pin.class, "upper-bounds.txt");

  static List<Pin> in(String requirements) {
    return PIN.matcher(requirements)
        .results()
        .map(
            line ->
                new Pin(
                    line.group(1).toLowerCase(Locale.ROOT).replace('_', '-'),
                    line.group(2),
                    line.group().strip()))
        .toList();
  }

  /** What old pins cannot work with, unless the list pins that package too. */
  static List<String> upperBounds(String requirements) {
    var pins = in(requirements);
    return BOUNDS.stream()
        .filter(
            row ->
                pins.stream()
                    .anyMatch(
                        pin -> pin.name.equals(row.getFirst()) && pin.isOlderThan(row.get(1))))
        .filter(row -> pins.stream().noneMatch(pin -> pin.name.equals(row.get(2))))
        .map(row -> row.get(2) + row.get(3))
        .toList();
  }

  boolean isOlderThan(String other) {
    return Arrays.compare(numbers(version), numbers(other)) < 0;
  }

  private static int[] numbers(String version) {
    return Stream.of(version.split("\\.")).mapToInt(Integer::parseInt).toArray();
  }
}
