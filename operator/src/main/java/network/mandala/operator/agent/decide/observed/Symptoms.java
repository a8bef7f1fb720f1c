package network.mandala.operator.agent.decide.observed;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.operator.reconcile.LastLines;

/**
 * Evidence from a pod that runs but is not ready.
 *
 * @param podsId its release label
 * @param probeFailure the kubelet's message for the last failed probe; may be empty
 * @param lines the last of its log
 * @param lastWritten when it wrote the last of them
 */
public record Symptoms(
    String podsId, String probeFailure, List<String> lines, Instant lastWritten) {

  private static final Pattern LINE = Pattern.compile("(?md)^(\\d{4}-\\S+) (.*)\n");

  /**
   * @param log with a timestamp before each line; a line that was cut is left out, since a part of
   *     a secret would not be redacted
   */
  public static Symptoms parse(String podsId, String probeFailure, String log) {
    var lines = LINE.matcher(log).results().toList();
    return new Symptoms(
        podsId,
        probeFailure,
        lines.stream().map(line -> LastLines.withoutTerminalCodes(line.group(2))).toList(),
        lines.isEmpty() ? Instant.EPOCH : time(lines.getLast().group(1)));
  }

  private static Instant time(String text) {
    try {
      return Instant.parse(text);
    } catch (DateTimeParseException e) {
      return Instant.MAX;
    }
  }
}
