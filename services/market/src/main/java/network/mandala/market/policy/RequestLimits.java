package network.mandala.market.policy;

import static network.mandala.network.job.JobRefused.Reason.INVALID_JOB;

import java.time.Duration;
import java.time.Instant;
import network.mandala.network.job.JobRefused;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Session;
import network.mandala.network.job.Terms;

/** The bounds of a single request: those of an InferenceJob, and those that protect etcd. Pure. */
public final class RequestLimits {

  /** No job lasts longer. */
  public static final Duration MAX_LIFETIME = Duration.ofHours(1);

  /** Of a finished job. It outlasts a prepaid offer, so that a replayed one finds its job. */
  public static final Duration RETENTION = MAX_LIFETIME.plusMinutes(10);

  private static final int MAX_WINDOWS = 256;
  private static final int MAX_ID_LENGTH = 200;
  private static final int MAX_POLICY_REFS = 20;

  private RequestLimits() {}

  static void check(JobRequest request, Terms terms, int maxPromptBytes, Instant now)
      throws JobRefused {
    require(
        request.inputBytes() <= maxPromptBytes,
        "The prompt may have at most %d bytes.".formatted(maxPromptBytes));
    require(request.maxTokens() > 0, "The job must allow at least one token.");
    require(
        request.requirements().minRamGb() >= 0 && request.requirements().minVramGb() >= 0,
        "Required memory must not be negative.");
    require(
        request.policyRefs().size() <= MAX_POLICY_REFS
            && request.policyRefs().stream().allMatch(RequestLimits::isId),
        "policy_refs may have %d entries of 1 to %d characters."
            .formatted(MAX_POLICY_REFS, MAX_ID_LENGTH));
    if (request.deadline() != null) {
      require(request.deadline().isAfter(now), "The offer has expired.");
      require(
          terms == Terms.POSTPAID || !request.deadline().isAfter(now.plus(MAX_LIFETIME)),
          "A prepaid offer must expire within one hour.");
    }
    if (request.session() != null) {
      check(request.session(), request.maxTokens());
    }
  }

  private static void check(Session session, int maxTokens) throws JobRefused {
    require(
        isId(session.sessionId()),
        "session_id must have 1 to %d characters.".formatted(MAX_ID_LENGTH));
    require(
        session.maxTokensPerWindow() <= 0
            || Math.ceilDiv(maxTokens, session.maxTokensPerWindow()) <= MAX_WINDOWS,
        "A session may have %d windows. Raise max_tokens_per_window.".formatted(MAX_WINDOWS));
  }

  private static boolean isId(String text) {
    return !text.isEmpty() && text.length() <= MAX_ID_LENGTH;
  }

  private static void require(boolean holds, String otherwise) throws JobRefused {
    if (!holds) {
      throw new JobRefused(INVALID_JOB, otherwise);
    }
  }
}
