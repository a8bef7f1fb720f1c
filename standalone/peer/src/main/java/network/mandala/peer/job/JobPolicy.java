package network.mandala.peer.job;

import java.time.Duration;
import network.mandala.inference.Rates;
import network.mandala.inference.TokenCounts;
import network.mandala.network.job.Capacity;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRefused.Reason;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.peer.load.LoadDecision;
import network.mandala.peer.load.LoadReading;
import network.mandala.peer.load.LoadRules;

/**
 * Which jobs a peer takes, and on which terms. Decides without I/O.
 *
 * @param maxQueueSize unfinished jobs
 * @param jobTimeout from acceptance to the end
 * @param inferenceTimeout from the start to the end; not for sessions
 */
public record JobPolicy(
    Rates rates,
    int maxQueueSize,
    int maxJobsPerPayer,
    int maxConcurrentJobs,
    Duration jobTimeout,
    Duration inferenceTimeout,
    Order order,
    LoadRules loadRules) {
  private static final double GIB = 1L << 30;

  /** Which queued job runs next. */
  public enum Order {
    PAYERS_TAKE_TURNS,
    ARRIVAL
  }

  /**
   * The peer at the time of a request.
   *
   * @param model null if it has none
   */
  record Observed(
      ServedModel model,
      boolean draining,
      int unfinished,
      int unfinishedOfPayer,
      LoadReading load) {}

  /** The most that a job can cost. */
  long maxSatoshis(JobRequest request) {
    return rates.maxSatoshis(request.inputBytes(), request.maxTokens(), Duration.ZERO);
  }

  /** Never returns a rejection: that is thrown. */
  LoadDecision decide(JobRequest request, Observed peer) throws JobRefused {
    requireValid(request);
    requireFit(request, peer);
    if (maxSatoshis(request) > request.maxSatoshis()) {
      throw new JobRefused(
          Reason.PRICE_TOO_LOW,
          "This job can cost %d satoshis, and the offer is for %d. Offer more, or ask for fewer tokens."
              .formatted(maxSatoshis(request), request.maxSatoshis()));
    }
    requireRoom(request, peer);
    var decision = loadRules.decide(peer.load(), (long) (request.requirements().minRamGb() * GIB));
    if (decision instanceof LoadDecision.Reject(var why)) {
      throw new JobRefused(
          Reason.OVERLOADED, "Resource exhausted: memory: " + why + ". Try again later.");
    }
    return decision;
  }

  private static void requireValid(JobRequest request) throws JobRefused {
    if (request.key().jobId().isEmpty()) {
      throw new JobRefused(Reason.INVALID_JOB, "Job ID cannot be empty");
    }
    if (request.model().isEmpty()) {
      throw new JobRefused(Reason.INVALID_JOB, "Model name cannot be empty");
    }
    if (request.maxTokens() < 1) {
      throw new JobRefused(Reason.INVALID_JOB, "A job must ask for at least one token.");
    }
  }

  private static void requireFit(JobRequest request, Observed peer) throws JobRefused {
    var model = peer.model();
    if (model == null || !model.name().equals(request.model())) {
      throw new JobRefused(
          Reason.UNKNOWN_MODEL,
          model == null
              ? "This peer has no model."
              : "This peer has only the model " + model.name() + ".");
    }
    if ((long) TokenCounts.atLeast(request.inputBytes()) + request.maxTokens()
        > model.contextLength()) {
      throw new JobRefused(
          Reason.INVALID_JOB,
          "Prompt and output together can have %d tokens. Shorten the prompt, or ask for fewer tokens."
              .formatted(model.contextLength()));
    }
    var needs = request.requirements();
    if ((needs.minVramGb() > 0 || needs.gpuVendor() != null)
        && model.gpus().stream().noneMatch(gpu -> meets(gpu, needs))) {
      throw new JobRefused(
          Reason.REQUIREMENTS_NOT_MET, "This peer has no GPU of that vendor and size.");
    }
    if (needs.minRamGb() * GIB > peer.load().totalBytes()) {
      throw new JobRefused(
          Reason.REQUIREMENTS_NOT_MET, "This peer has less memory than the job requires.");
    }
  }

  private static boolean meets(Capacity.Gpu gpu, Requirements needs) {
    return gpu.memoryGb() >= needs.minVramGb()
        && (needs.gpuVendor() == null || needs.gpuVendor().equalsIgnoreCase(gpu.vendor()));
  }

  private void requireRoom(JobRequest request, Observed peer) throws JobRefused {
    if (peer.draining()) {
      throw new JobRefused(Reason.SHUTTING_DOWN, "This peer is shutting down.");
    }
    if (peer.model().address() == null) {
      throw new JobRefused(Reason.OVERLOADED, "The model is being loaded again. Try again later.");
    }
    if (peer.unfinished() >= maxQueueSize) {
      throw new JobRefused(
          Reason.QUEUE_FULL,
          "Job queue is full (max size: %d). Cannot accept new jobs.".formatted(maxQueueSize));
    }
    if (peer.unfinishedOfPayer() >= maxJobsPerPayer) {
      throw new JobRefused(
          Reason.QUEUE_FULL,
          "Submitter %s has reached maximum concurrent jobs (%d)"
              .formatted(request.key().payer(), maxJobsPerPayer));
    }
  }
}
