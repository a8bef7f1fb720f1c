package network.mandala.network.worker;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import network.mandala.network.LocalPeer;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobExecutor;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.JobState;
import network.mandala.network.job.OutputPage;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Usage;
import network.mandala.network.message.Acknowledgment;
import network.mandala.network.message.InvalidMessage;
import network.mandala.network.message.MessageReader;
import network.mandala.network.message.MessageType;
import network.mandala.network.message.Receipt;
import network.mandala.network.message.WorkOffer;
import network.mandala.network.query.QueryFailed;
import network.mandala.network.query.QueryServer;
import network.mandala.p2p.Host;
import network.mandala.p2p.PeerId;

/** Answers the queries about jobs. Anyone sees a job's state; only its payer gets more. */
final class JobQueries {

  private static final int MAX_NAME_LENGTH = 200;

  /** Fits a frame even if JSON escapes every character. */
  private static final int PAGE_CHARACTERS = 150_000;

  private final LocalPeer peer;
  private final JobExecutor executor;
  private final WorkerSettings settings;
  private final Offers offers;
  private final ActiveJobs jobs;
  private final SecureRandom random = new SecureRandom();
  private final Cache<JobKey, Boolean> acknowledged =
      Caffeine.newBuilder().maximumSize(10_000).build();

  JobQueries(
      LocalPeer peer,
      JobExecutor executor,
      WorkerSettings settings,
      Offers offers,
      ActiveJobs jobs) {
    this.peer = peer;
    this.executor = executor;
    this.settings = settings;
    this.offers = offers;
    this.jobs = jobs;
  }

  void register() {
    peer.queries().handle("submit_job", this::submit);
    peer.queries().handle("get_job_status", this::status);
    peer.queries().handle("get_job_result", this::result);
    peer.queries().handle("cancel_job", this::cancel);
    peer.queries().handle("acknowledge_job", this::acknowledge);
    peer.queries()
        .handle(
            "list_jobs",
            (_, query) -> JobList.of(executor.jobs(), query.path("filter"), settings.name()));
  }

  private ObjectNode submit(PeerId caller, ObjectNode query) throws QueryFailed {
    Job job;
    try {
      var key =
          new JobKey(
              caller,
              query.hasNonNull("job_id") ? name(query.get("job_id"), "Job ID") : newJobId());
      var known = executor.find(key);
      job = known.isPresent() ? known.get() : submitNew(key, query);
    } catch (JobRefused e) {
      throw new QueryFailed(e.reason().name(), e.getMessage());
    }
    var submittedAt = job.submittedAt();
    return QueryServer.response("job_submitted")
        .put("job_id", job.key().jobId())
        .put("node_id", settings.name())
        .put("status", JobState.PENDING.word())
        .put(
            "queue_position",
            executor.jobs().stream()
                .filter(
                    it -> it.state() == JobState.PENDING && it.submittedAt().isBefore(submittedAt))
                .count())
        .put("submitted_at", submittedAt.getEpochSecond());
  }

  private Job submitNew(JobKey key, ObjectNode query) throws JobRefused {
    var input = query.path("input").isTextual() ? query.get("input").asText() : "";
    var offer = offers.findClaimed(key).orElse(null);
    if (offer == null) {
      // Without an offer there is no reward, so only a peer that works for nothing takes it.
      var request =
          new JobRequest(
              key,
              name(query.path("model"), "Model name"),
              0,
              0,
              JobRequest.DEFAULT_MAX_TOKENS,
              Requirements.NONE,
              List.of(),
              null,
              null,
              false);
      if (query.has("input_salt")) {
        throw new JobRefused(
            JobRefused.Reason.INVALID_JOB,
            "This peer has no claim for the job. Publish a new offer.");
      }
      return jobs.submit(request, input, Duration.ZERO);
    }
    if (offer.inputHash() != null
        && !offer
            .inputHash()
            .equals(WorkOffer.hashOfInput(query.path("input_salt").asText(), input))) {
      throw new JobRefused(
          JobRefused.Reason.INVALID_JOB, "The input does not match the offer's input_hash.");
    }
    if (offer.request().deadline() != null
        && offer.request().deadline().isBefore(peer.clock().instant())) {
      throw new JobRefused(
          JobRefused.Reason.INVALID_JOB, "The offer has expired. Publish a new one.");
    }
    return jobs.submit(offer.request(), input, offer.heartbeatInterval());
  }

  private static String name(JsonNode value, String what) throws JobRefused {
    if (!value.isTextual() || value.asText().isEmpty()) {
      throw new JobRefused(JobRefused.Reason.INVALID_JOB, what + " cannot be empty");
    }
    if (value.asText().length() > MAX_NAME_LENGTH) {
      throw new JobRefused(
          JobRefused.Reason.INVALID_JOB, what + " has at most " + MAX_NAME_LENGTH + " characters");
    }
    return value.asText();
  }

  private String newJobId() {
    return "job-%s-%d-%s"
        .formatted(
            settings.name(), peer.clock().millis(), HexFormat.of().toHexDigits(random.nextInt()));
  }

  /** The caller's own job, or else another's with that ID. {@code payer} narrows it down. */
  private Job find(PeerId caller, ObjectNode query) throws QueryFailed {
    var id = query.path("job_id").asText();
    var payer = query.path("payer").asText();
    var job =
        PeerId.isValid(payer)
            ? executor.find(new JobKey(new PeerId(payer), id))
            : executor
                .find(new JobKey(caller, id))
                .or(
                    () ->
                        executor.jobs().stream()
                            .filter(it -> it.key().jobId().equals(id))
                            .findFirst());
    jobs.heardFromPayer(new JobKey(caller, id));
    return job.orElseThrow(
        () -> new QueryFailed(QueryFailed.NOT_FOUND, "This peer has no job with this job_id."));
  }

  private Job findOwn(PeerId caller, ObjectNode query) throws QueryFailed {
    var job = find(caller, query);
    if (!job.key().payer().equals(caller)) {
      throw new QueryFailed(
          QueryFailed.FORBIDDEN, "Only the peer that submitted the job may do this.");
    }
    return job;
  }

  private ObjectNode status(PeerId caller, ObjectNode query) throws QueryFailed {
    var job = find(caller, query);
    return about("job_status", job)
        .put("progress", job.state() == JobState.COMPLETED ? Double.valueOf(1) : null)
        .put("node_id", settings.name())
        .put("submitted_at", seconds(job.submittedAt()))
        .put("started_at", seconds(job.startedAt()))
        .put("completed_at", seconds(job.completedAt()))
        .put("error", job.key().payer().equals(caller) ? job.error() : null);
  }

  private ObjectNode result(PeerId caller, ObjectNode query) throws QueryFailed {
    var job = findOwn(caller, query);
    var response = about("job_result", job).put("error", job.error());
    // After the state was read, so that a finished job's output is whole.
    boolean isPaged = query.hasNonNull("output_offset");
    var page =
        job.state() == JobState.PENDING
            ? OutputPage.EMPTY
            : executor.output(
                job.key(),
                query.path("output_offset").asLong(),
                isPaged ? PAGE_CHARACTERS : Host.MAX_FRAME_BYTES);
    if (isPaged) {
      response.put("output", page.text()).put("output_length", page.totalLength());
    } else {
      // An output that was cut above exceeds a frame, and so is refused as too large.
      response.put(
          "output",
          page.text().isEmpty() && job.state() != JobState.COMPLETED ? null : page.text());
    }
    var usage = Optional.ofNullable(job.usage());
    response
        .putObject("metrics")
        .put(
            "duration_ms",
            usage
                .map(it -> Duration.between(it.startedAt(), it.completedAt()).toMillis())
                .orElse(0L))
        .put("tokens_processed", usage.map(it -> it.inputTokens() + it.outputTokens()).orElse(null))
        .put("input_tokens", usage.map(Usage::inputTokens).orElse(null))
        .put("output_tokens", usage.map(Usage::outputTokens).orElse(null));
    return response.set(
        "receipt", usage.map(_ -> Receipt.ofJob(job, peer.key()).body()).orElse(null));
  }

  private ObjectNode cancel(PeerId caller, ObjectNode query) throws QueryFailed {
    var job = findOwn(caller, query);
    boolean canceled = executor.cancel(job.key());
    return QueryServer.response("job_cancelled")
        .put("job_id", job.key().jobId())
        .put("success", canceled)
        .put("message", canceled ? "The job is canceled." : "The job has finished already.");
  }

  private ObjectNode acknowledge(PeerId caller, ObjectNode query) throws QueryFailed {
    Acknowledgment acknowledgment;
    try {
      acknowledgment =
          (Acknowledgment)
              MessageReader.readSigned(MessageType.ACKNOWLEDGMENT, query.path("acknowledgment"));
    } catch (InvalidMessage e) {
      throw new QueryFailed(
          QueryFailed.INVALID_REQUEST, "The acknowledgment is invalid: " + e.getMessage());
    }
    var key = new JobKey(acknowledgment.author(), acknowledgment.receipt().jobId());
    if (!caller.equals(key.payer())
        || !acknowledgment.provider().equals(peer.id())
        || !acknowledgment.receipt().isFinal()
        || executor.find(key).isEmpty()) {
      throw new QueryFailed(
          QueryFailed.NOT_FOUND, "This is not the final receipt of a job of yours at this peer.");
    }
    acknowledged
        .asMap()
        .computeIfAbsent(
            key,
            _ -> {
              settings.onAcknowledged().accept(acknowledgment);
              return true;
            });
    peer.directory().add(acknowledgment);
    return QueryServer.response("job_acknowledged").put("job_id", key.jobId());
  }

  private static ObjectNode about(String type, Job job) {
    return QueryServer.response(type)
        .put("job_id", job.key().jobId())
        .put("status", job.state().word());
  }

  private static Long seconds(Instant time) {
    return time == null ? null : time.getEpochSecond();
  }
}
