package network.mandala.tenant.service;

import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import network.mandala.tenant.api.request.LogFilter;
import network.mandala.tenant.api.view.LogPage;

/** Picks the newest matching lines of several logs, each once, in bounded memory. */
final class LogSelection {
  private static final int MAX_CHARACTERS = 4 << 20;

  /** What a line costs besides its text. */
  private static final int LINE_CHARACTERS = 100;

  private final LogFilter filter;
  private final String search;
  private final Instant since;
  private final Map<String, Instant> cursor = new TreeMap<>();
  private final TreeSet<LogPage.Line> lines =
      new TreeSet<>(
          Comparator.comparing(LogPage.Line::at)
              .thenComparing(LogPage.Line::pod)
              .thenComparing(LogPage.Line::line));
  private final Set<String> notes = new TreeSet<>();
  private long characters;

  /** Lines from before {@code created} are those of an earlier agent of this name. */
  LogSelection(LogFilter filter, Instant created) {
    this.filter = filter;
    search = filter.search().toLowerCase(Locale.ROOT);
    since = filter.since() == null || filter.since().isBefore(created) ? created : filter.since();
  }

  /** The time after which a pod's lines are wanted. */
  Instant start(String pod) {
    return filter.cursor() == null ? since : filter.cursor().getOrDefault(pod, since);
  }

  void add(String pod, String timestamped) {
    int space = timestamped.indexOf(' ');
    Instant at;
    try {
      at = Instant.parse(timestamped.substring(0, Math.max(0, space)));
    } catch (DateTimeParseException _) {
      // The kubelet reports a log that is gone in the log's place.
      return;
    }
    if (!at.isAfter(start(pod)) || (filter.before() != null && !at.isBefore(filter.before()))) {
      return;
    }
    cursor.merge(pod, at, BinaryOperator.maxBy(Comparator.naturalOrder()));
    var text = timestamped.substring(space + 1);
    if (text.toLowerCase(Locale.ROOT).contains(search)
        && lines.add(new LogPage.Line(at, pod, text))) {
      characters += text.length() + LINE_CHARACTERS;
      trim();
    }
  }

  private void trim() {
    if (filter.tail() >= 0 && lines.size() > filter.tail()) {
      dropOldest();
    }
    while (characters > MAX_CHARACTERS) {
      note(
          "older lines are left out, because an answer has at most 4 MiB: narrow it with a search");
      dropOldest();
    }
  }

  private void dropOldest() {
    characters -= lines.removeFirst().line().length() + LINE_CHARACTERS;
  }

  void note(String text) {
    notes.add(text);
  }

  LogPage page(Set<String> livePods) {
    var next = new TreeMap<String, Instant>();
    livePods.forEach(pod -> next.put(pod, cursor.getOrDefault(pod, start(pod))));
    return new LogPage(List.copyOf(lines), next, List.copyOf(notes));
  }
}
