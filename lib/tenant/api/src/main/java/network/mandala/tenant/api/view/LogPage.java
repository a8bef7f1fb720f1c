package network.mandala.tenant.api.view;

import java.time.Instant;
import java.util.List;
import java.util.Map;

/**
 * Lines of a log, oldest first.
 *
 * @param cursor the time of each pod's last line
 * @param notes what could not be read
 */
public record LogPage(List<Line> lines, Map<String, Instant> cursor, List<String> notes) {
  /** What a pod wrote. */
  public record Line(Instant at, String pod, String line) {}
}
