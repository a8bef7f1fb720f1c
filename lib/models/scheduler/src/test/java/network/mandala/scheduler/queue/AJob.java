package network.mandala.scheduler.queue;

import java.time.Instant;
import network.mandala.scheduler.job.Hardware;
import network.mandala.scheduler.job.JobRequirements;
import network.mandala.scheduler.job.QueuedJob;

/** Jobs in a queue, made for tests. */
public final class AJob {

  static final Instant START = Instant.parse("2026-01-01T00:00:00Z");

  private AJob() {}

  public static QueuedJob of(String project, String name, int weight, int priority, long second) {
    return of(project, name, weight, priority, second, "tiny");
  }

  public static QueuedJob of(
      String project, String name, int weight, int priority, long second, String model) {
    return new QueuedJob(
        project + "/" + name,
        name,
        1,
        project,
        weight,
        QueuedJob.rank(START.plusSeconds(second), priority),
        new JobRequirements(project, model, "", "GEN_CHUNK", new Hardware("", 0, 0), 16, 5));
  }
}
