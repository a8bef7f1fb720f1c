package network.mandala.peer.job;

import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import network.mandala.inference.client.CompletionRequest;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Terms;
import network.mandala.network.job.Usage;

/** One job, from its acceptance on. Not thread-safe. */
final class LocalJob {
  /**
   * @param error for the payer; null unless it failed or timed out
   */
  record Ending(JobState state, String error) {}

  /** After this long, the queue has raised a job's priority by one. */
  private static final Duration STARVATION = Duration.ofSeconds(30);

  final JobRequest request;
  final String uid;
  final JobOutput output;
  final Instant submittedAt;
  final int priority;

  /** When it enters the queue; null once it has. */
  Instant heldUntil;

  /** Why it is to end early; null if it may go on. */
  Ending stop;

  /** Set by each call, so that the next one waits until a dead llama-server has been noticed. */
  boolean pausesBeforeCall;

  boolean published;

  private String input;
  private Instant startedAt;
  private Instant completedAt;
  private Ending ending;
  private Usage usage;

  LocalJob(
      JobRequest request,
      String input,
      JobOutput output,
      Instant now,
      Duration delay,
      int priority) {
    this.request = request;
    this.uid = request.key().digest();
    this.input = input;
    this.output = output;
    this.submittedAt = now;
    this.heldUntil = now.plus(delay);
    this.priority = priority;
  }

  JobState state() {
    if (ending != null) {
      return ending.state();
    }
    return startedAt == null ? JobState.PENDING : JobState.RUNNING;
  }

  boolean isStarving(Instant now) {
    return state() == JobState.PENDING && !now.isBefore(submittedAt.plus(STARVATION));
  }

  /** Whether it ended before that time, and its receipts are published. */
  boolean isSettledBefore(Instant time) {
    return published && completedAt != null && completedAt.isBefore(time);
  }

  CompletionRequest nextCall() {
    return new CompletionRequest(
        uid, request.model(), input + output.text(), output.tokensLeft(), null, null);
  }

  void beginCall(Instant now) {
    if (startedAt == null) {
      startedAt = now;
    }
    pausesBeforeCall = true;
    output.beginCall(now);
  }

  /** Present if a time limit has passed. */
  Optional<Ending> findTimeout(JobPolicy policy, Instant now) {
    if (!now.isBefore(submittedAt.plus(policy.jobTimeout()))) {
      return timeout(
          "The job did not finish within %d seconds.".formatted(policy.jobTimeout().toSeconds()));
    }
    if (request.deadline() != null && !now.isBefore(request.deadline())) {
      return timeout("The job did not finish by its deadline.");
    }
    if (startedAt != null
        && request.session() == null
        && !now.isBefore(startedAt.plus(policy.inferenceTimeout()))) {
      return timeout(
          "The model did not finish within %d seconds. Ask for fewer tokens."
              .formatted(policy.inferenceTimeout().toSeconds()));
    }
    return Optional.empty();
  }

  private static Optional<Ending> timeout(String error) {
    return Optional.of(new Ending(JobState.TIMEOUT, error));
  }

  /** Forgets the prompt. Output that was cut short is still delivered and priced. */
  void finish(Ending how, Instant now) {
    ending = how;
    completedAt = now;
    input = null;
    if (how.state() == JobState.COMPLETED || !output.text().isEmpty()) {
      usage = output.close(startedAt, now);
    }
  }

  Job snapshot() {
    return new Job(
        request,
        Terms.POSTPAID,
        state(),
        submittedAt,
        startedAt,
        completedAt,
        output.windows(),
        usage,
        ending == null ? null : ending.error(),
        published);
  }
}
