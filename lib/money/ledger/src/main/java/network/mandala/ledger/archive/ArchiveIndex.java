package network.mandala.ledger.archive;

import java.time.Instant;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.LongStream;

/**
 * The columns by which readers find an archive, and by which triggers know what is archived. The
 * migration describes each.
 */
public record ArchiveIndex(
    String projectId,
    long number,
    long lastSequence,
    long lastEntryId,
    long lastCallId,
    long lastHoldId,
    long firstEntryId,
    String entryKinds,
    long entriesFrom,
    long entriesUntil,
    long windowsFrom,
    long windowsUntil) {
  /** Stands for the project of model calls that no project paid. */
  public static final String NO_PROJECT = "*";

  /** What comes before a project's first archive. */
  public static ArchiveIndex none(String projectId) {
    return new ArchiveIndex(projectId, 0, 0, 0, 0, 0, 0, "", 0, 0, 0, 0);
  }

  /** The index of the next archive. */
  public ArchiveIndex next(ArchiveContent content, List<ArchivedCharge> charges) {
    var entries = content.entries();
    return new ArchiveIndex(
        projectId,
        number + 1,
        lastSequence + content.receipts().size(),
        lastId(entries, lastEntryId),
        lastId(content.calls(), lastCallId),
        lastId(content.holds(), lastHoldId),
        entries.isEmpty() ? 0 : entries.getFirst().number("id"),
        entries.stream()
            .map(entry -> entry.text("kind"))
            .distinct()
            .sorted()
            .collect(Collectors.joining(",")),
        seconds(entries, entry -> entry.time("at")).min().orElse(0),
        seconds(entries, entry -> entry.time("at").plusSeconds(1)).max().orElse(0),
        seconds(charges, charge -> charge.window().start()).min().orElse(0),
        seconds(charges, charge -> charge.window().end()).max().orElse(0));
  }

  /** Whether it may have a charge for some of this time. */
  public boolean mayHaveCharges(Instant from, Instant to) {
    return Instant.ofEpochSecond(windowsUntil).isAfter(from)
        && Instant.ofEpochSecond(windowsFrom).isBefore(to);
  }

  /** For messages. */
  public String name() {
    return "archive " + number + " of project " + projectId;
  }

  private static long lastId(List<Row> rows, long before) {
    return rows.stream().mapToLong(row -> row.number("id")).reduce(before, Math::max);
  }

  private static <T> LongStream seconds(List<T> rows, Function<T, Instant> time) {
    return rows.stream().map(time).mapToLong(Instant::getEpochSecond);
  }
}
