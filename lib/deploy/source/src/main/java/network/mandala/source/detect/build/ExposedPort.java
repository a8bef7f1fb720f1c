package network.mandala.source.detect.build;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.source.detect.host.CommandLine;

/** The port that a Dockerfile names. */
final class ExposedPort {
  private static final Pattern EXPOSE = Pattern.compile("(?im)^[ \\t]*EXPOSE[ \\t].*");

  private static final Pattern NUMBER = Pattern.compile("(?i)\\s*EXPOSE\\s+\\d{1,5}(/tcp)?(\\s|$)");

  /** SSH, DNS, mail and databases, which an image may bring beside its web server. */
  private static final Set<Integer> NOT_HTTP = Set.of(22, 25, 53, 3306, 5432, 6379, 27017);

  /** Where a program is told to listen when nothing names a port. */
  private static final int USUAL = 8080;

  private ExposedPort() {}

  /**
   * Several lines of EXPOSE, or a variable there, name no port: deployed agents of such a file
   * serve on 8080, and another port could stop them.
   */
  static Optional<Found<Integer>> in(String text, Dockerfile image, String name) {
    var lines = EXPOSE.matcher(text).results().map(MatchResult::group).toList();
    var last = image.start().substring(image.start().lastIndexOf('&') + 1);
    boolean isPlain = lines.size() == 1 && NUMBER.matcher(lines.getFirst()).lookingAt();
    return (isPlain ? first(image.ports()) : Optional.of(USUAL).filter(image.ports()::contains))
        .map(port -> new Found<>(port, "EXPOSE in " + name))
        .or(() -> CommandLine.port(last).map(port -> new Found<>(port, "the command in " + name)))
        .or(
            () ->
                first(isPlain ? Dockerfile.parse(lines.getFirst(), "").ports() : List.of())
                    .map(port -> new Found<>(port, "EXPOSE in another stage of " + name)));
  }

  private static Optional<Integer> first(List<Integer> ports) {
    return ports.stream().filter(port -> ports.size() == 1 || !NOT_HTTP.contains(port)).findFirst();
  }
}
