package network.mandala.market.job;

import java.time.Instant;
import java.util.List;
import network.mandala.market.policy.StoredJob;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobState;

/**
 * What the market knows about an order.
 *
 * @param version the resource version from which it was read; null until the watch has shown it
 * @param job as the network sees it
 */
record TrackedJob(Order order, String version, List<Receipts.Verified> windows, Job job) {

  static TrackedJob submitted(Order order) {
    return new TrackedJob(
        order,
        null,
        List.of(),
        new Job(
            order.request(),
            order.terms(),
            JobState.PENDING,
            order.submittedAt(),
            null,
            null,
            List.of(),
            null,
            null,
            false));
  }

  /** Its InferenceJob was deleted before it ended. */
  TrackedJob deleted(Instant now) {
    return with(JobState.FAILED, now, "The job was deleted at the provider.", job.published());
  }

  TrackedJob published() {
    return with(job.state(), job.completedAt(), job.error(), true);
  }

  StoredJob stored() {
    return new StoredJob(order.key().payer(), order.project(), job.state(), order.priceSatoshis());
  }

  private TrackedJob with(JobState state, Instant completedAt, String error, boolean published) {
    return new TrackedJob(
        order,
        version,
        windows,
        new Job(
            job.request(),
            job.terms(),
            state,
            job.submittedAt(),
            job.startedAt(),
            completedAt,
            job.windows(),
            job.usage(),
            error,
            published));
  }
}
