package network.mandala.ledger.archiver;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.ledger.audit.AuditReport.Finding;

/**
 * Bounds the live tables. Any number of processes may archive at once, and die at any moment.
 *
 * <p>Archives stay in the ledger's database, because a bucket needs setup, and a second volume
 * cannot share a transaction or a backup's snapshot. Payments are not archived, so their
 * idempotency keys never expire.
 */
public interface Archiver {
  /** The least that stays live: rates and hourly history read only live rows. */
  Duration LEAST_KEPT = Duration.ofDays(3);

  /** The most that can be asked for. */
  Duration MOST_KEPT = Duration.ofDays(3650);

  /**
   * Archives the rows that were written before a time, but for each project's newest. An interrupt
   * ends it after the current archive.
   */
  Result archive(Instant before);

  /** When this ledger's tables were prepared for archives. */
  Instant migratedAt();

  /** The compressed size of all archives. */
  long archivedBytes();

  /** Midnight UTC, so that a project gets one archive a day however often this is done. */
  static Instant cutoff(Instant now, Duration keep) {
    return now.minus(keep).truncatedTo(ChronoUnit.DAYS);
  }

  /**
   * What was moved.
   *
   * @param findings why projects were left as they are
   */
  record Result(long archives, long receipts, long entries, long calls, List<Finding> findings) {
    static final Result NOTHING = new Result(0, 0, 0, 0, List.of());

    Result plus(Result other) {
      return new Result(
          archives + other.archives,
          receipts + other.receipts,
          entries + other.entries,
          calls + other.calls,
          Stream.concat(findings.stream(), other.findings.stream()).toList());
    }
  }
}
