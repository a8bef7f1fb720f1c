package network.mandala.network.job;

import java.util.List;
import java.util.Optional;

/** Runs a provider's jobs and holds its policy. Thread-safe. */
public interface JobExecutor {

  /** The state right now. Must not block. */
  Capacity capacity();

  /** The price at which it would take the job now. Called for every offer, so it must not block. */
  Quote quote(JobRequest request) throws JobRefused;

  /**
   * Queues a job, after checking the policy again. Never charges more than {@link
   * JobRequest#maxSatoshis}. A key that is known gives the existing job. From its return on, {@link
   * #find} knows the job.
   */
  Job submit(JobRequest request, String input) throws JobRefused;

  /** Called many times a second for each unfinished job, so it must not block. */
  Optional<Job> find(JobKey key);

  /** All jobs that it remembers, also those from before a restart. Must not block. */
  List<Job> jobs();

  /** A part of the output so far, as {@link OutputPage#of} cuts it. May block. */
  OutputPage output(JobKey key, long offset, int maxLength);

  /** Stops a pending or running job. Returns false if it has finished or is unknown. */
  boolean cancel(JobKey key);

  /** Records that a finished job's receipts are published; see {@link Job#published}. */
  void markPublished(JobKey key);
}
