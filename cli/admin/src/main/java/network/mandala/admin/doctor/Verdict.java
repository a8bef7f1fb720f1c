package network.mandala.admin.doctor;

import java.time.Duration;

/** What one look at a check shows. */
sealed interface Verdict {
  /** For what clears by itself on a healthy cluster, however long it takes. */
  Duration UNTIL_TIMEOUT = Duration.ofDays(1);

  /** For what a healthy cluster shows only briefly. */
  Duration BRIEFLY = Duration.ofSeconds(30);

  record Passed(String detail) implements Verdict {}

  /**
   * @param patience how long the same remedy may apply before the check fails
   */
  record Pending(String cause, String remedy, Duration patience) implements Verdict {}
}
