package network.mandala.mesh;

import java.math.BigDecimal;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import network.mandala.mesh.message.Messages;

/** Reads options in Go's forms, and collects all that is wrong with them. */
final class OptionReader {
  private static final Pattern DURATION_PART =
      Pattern.compile("([0-9]{1,6}(?:\\.[0-9]{1,3})?)(ms|s|m|h)");
  private static final Pattern DURATION = Pattern.compile("0|(?:" + DURATION_PART + "){1,4}");
  private static final Map<String, Integer> MILLIS =
      Map.of("ms", 1, "s", 1000, "m", 60_000, "h", 3_600_000);
  private static final Duration MAX_DURATION = Duration.ofHours(1);
  private static final Pattern ADDRESS =
      Pattern.compile("(\\[[0-9a-fA-F:.]+]|[A-Za-z0-9.-]{0,253}):([0-9]{1,5})");

  private final List<String> problems = new ArrayList<>();

  List<String> problems() {
    return List.copyOf(problems);
  }

  void require(boolean holds, String otherwise) {
    if (!holds) {
      problems.add(otherwise);
    }
  }

  int number(String option, String text, int least, int most) {
    int value = text.matches("[0-9]{1,9}") ? Integer.parseInt(text) : -1;
    require(
        value >= least && value <= most,
        "%s must be a whole number from %d to %d".formatted(option, least, most));
    return Math.clamp(value, least, most);
  }

  Duration duration(String option, String text) {
    var duration =
        Duration.ofMillis(
            DURATION_PART
                .matcher(text)
                .results()
                .mapToLong(
                    part ->
                        new BigDecimal(part.group(1))
                            .multiply(BigDecimal.valueOf(MILLIS.get(part.group(2))))
                            .longValue())
                .sum());
    require(
        DURATION.matcher(text).matches() && duration.compareTo(MAX_DURATION) <= 0,
        option + " must be a duration of at most 1h, such as 500ms, 2s or 1m30s");
    return duration;
  }

  /** A host name stays unresolved. No host means all addresses. */
  InetSocketAddress address(String option, String text, String form) {
    var parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > Messages.MAX_PORT) {
      problems.add(option + " must be " + form);
      return new InetSocketAddress(InetAddress.getLoopbackAddress(), 0);
    }
    var host = parts.group(1);
    int port = Integer.parseInt(parts.group(2));
    if (host.isEmpty()) {
      return new InetSocketAddress(port);
    }
    try {
      return new InetSocketAddress(
          InetAddress.ofLiteral(host.equals("localhost") ? "127.0.0.1" : host), port);
    } catch (IllegalArgumentException _) {
      return InetSocketAddress.createUnresolved(host, port);
    }
  }
}
