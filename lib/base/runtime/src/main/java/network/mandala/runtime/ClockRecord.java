package network.mandala.runtime;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoUnit;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * The time that the operator last saw, which tells every process whether the clock has jumped. An
 * outage looks the same, and nobody could save anything during it either.
 *
 * <p>The time is stored, because all clocks of a server agree, and a monotonic one does not outlast
 * a reboot.
 *
 * @param pausedUntil before then, nothing is deleted for its age
 */
public record ClockRecord(Instant seenAt, Instant pausedUntil) {
  /** Far above the delay with which a mounted record follows, and far below any period. */
  public static final Duration TOLERANCE = Duration.ofMinutes(30);

  /** As long as removed data is kept by default. */
  public static final Duration LONGEST_PAUSE = Duration.ofDays(7);

  /** A machine that is off every night must have time left to delete. */
  private static final Duration LONGEST_DAILY_PAUSE = Duration.ofHours(2);

  /** The first record of an installation. */
  public static ClockRecord at(Instant now) {
    return new ClockRecord(now.truncatedTo(ChronoUnit.SECONDS), Instant.EPOCH);
  }

  /** A damaged text counts as a jump. */
  public static ClockRecord parse(String text) {
    var times = text.strip().split(" ", 2);
    try {
      return new ClockRecord(Instant.parse(times[0]), Instant.parse(times[times.length - 1]));
    } catch (DateTimeParseException _) {
      return at(Instant.EPOCH);
    }
  }

  /** By the record that the chart mounts beside the ledger's credentials; false without one. */
  public static boolean pausesDeletions(Path folder, Instant now) {
    try {
      return parse(Files.readString(folder.resolve("clock"))).pausesDeletions(now);
    } catch (NoSuchFileException _) {
      return false;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Also true for a jump that is not recorded yet, so no deletion can come before the record. */
  public boolean pausesDeletions(Instant now) {
    return findJump(now).isPresent() || now.isBefore(pausedUntil);
  }

  /** How far the clock has moved, forward or back; empty if time has only passed. */
  public Optional<Duration> findJump(Instant now) {
    return Optional.of(Duration.between(seenAt, now))
        .filter(step -> step.abs().compareTo(TOLERANCE) > 0);
  }

  /**
   * A jump pauses deletions for its own length, and does not shorten a pause that is under way.
   * Less than a day forward is more often an outage, so it counts as time that has passed.
   */
  public ClockRecord next(Instant now) {
    var second = now.truncatedTo(ChronoUnit.SECONDS);
    return new ClockRecord(
        second, findJump(now).map(_ -> second.plus(pauseAt(second))).orElse(pausedUntil));
  }

  private Duration pauseAt(Instant now) {
    var jump = Duration.between(seenAt, now);
    boolean isDaily = jump.isPositive() && jump.toDays() == 0;
    var own = isDaily ? Collections.min(List.of(jump, LONGEST_DAILY_PAUSE)) : jump.abs();
    var left = Duration.between(isDaily ? now : seenAt, pausedUntil);
    return Collections.min(List.of(Collections.max(List.of(own, left)), LONGEST_PAUSE));
  }

  public String text() {
    return seenAt + " " + pausedUntil;
  }
}
