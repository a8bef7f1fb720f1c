package network.mandala.source.plan;

import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Found;

/** The port that a Dockerfile names. */
final class ExposedPort {
  private static final Pattern EXPOSE =
      Pattern.compile("(?im)^\\s*EXPOSE\\s+(\\d{1,5})(?:/tcp)?(?:\\s|$)");
  private static final Pattern LINE = Pattern.compile("(?im)^\\s*EXPOSE\\s");
  private static final int HIGHEST = 65535;

  private ExposedPort() {}

  /** Nothing when it names several, or a variable: a program then reads PORT, most likely. */
  static Optional<Found<Integer>> in(Optional<String> dockerfile, String name) {
    return dockerfile
        .filter(text -> LINE.matcher(text).results().count() == 1)
        .flatMap(text -> EXPOSE.matcher(text).results().findFirst())
        .map(match -> Integer.parseInt(match.group(1)))
        .filter(port -> port > 0 && port <= HIGHEST)
        .map(port -> new Found<>(port, "EXPOSE in " + name));
  }
}
