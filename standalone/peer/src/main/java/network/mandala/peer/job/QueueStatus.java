package network.mandala.peer.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import network.mandala.network.job.JobState;

/**
 * The unfinished jobs at one time.
 *
 * @param starving the pending jobs that have waited 30 seconds or more
 * @param oldestAge of the pending jobs; zero without any
 */
public record QueueStatus(int pending, int processing, int starving, Duration oldestAge) {
  public static final QueueStatus EMPTY = new QueueStatus(0, 0, 0, Duration.ZERO);

  static QueueStatus of(List<LocalJob> unfinished, Instant now) {
    var pending = unfinished.stream().filter(job -> job.state() == JobState.PENDING).toList();
    return new QueueStatus(
        pending.size(),
        unfinished.size() - pending.size(),
        (int) pending.stream().filter(job -> job.isStarving(now)).count(),
        pending.stream()
            .map(job -> Duration.between(job.submittedAt, now))
            .max(Comparator.naturalOrder())
            .orElse(Duration.ZERO));
  }
}
