package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Optional;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.fedai.Ed25519PrivateKey;
import network.mandala.identity.job.JobReceipt;
import network.mandala.network.job.Job;
import network.mandala.network.job.JobState;
import network.mandala.network.job.Usage;
import network.mandala.p2p.PeerId;

/**
 * A peer's signed statement of the work that it did.
 *
 * @param body not to be changed
 */
public record Receipt(PeerId author, ObjectNode body) implements Message {
  static final String EXECUTOR = "executor_pubkey";
  private static final String SEQUENCE = "sequence";

  /** Leaves out {@code type}, which is not signed. */
  public Receipt {
    body = body.deepCopy().without("type");
  }

  /** SHA-256 of a text in UTF-8, in hexadecimal. */
  public static String hashOf(String text) {
    return HexFormat.of().formatHex(Sha256.of(text.getBytes(StandardCharsets.UTF_8)));
  }

  /** The receipt of a finished job that has a usage. The same job gives the same bytes. */
  public static Receipt ofJob(Job job, Ed25519PrivateKey key) {
    return sign(members(job, job.usage(), 0).put("result", job.state().word()), key);
  }

  /**
   * @param sequence counts a session's windows from 1
   */
  public static Receipt ofWindow(Job job, int sequence, Ed25519PrivateKey key) {
    var window = job.windows().get(sequence - 1);
    return sign(
        members(job, window, sequence)
            .put(SEQUENCE, sequence)
            .put(
                "chunk_window_seconds",
                Duration.between(window.startedAt(), window.completedAt()).toSeconds()),
        key);
  }

  private static ObjectNode members(Job job, Usage usage, int sequence) {
    var session = job.request().session();
    var suffix = hashOf(job.key().digest() + sequence).substring(0, 8);
    return Json.object()
        .put("receipt_id", "receipt-%d-%s".formatted(usage.completedAt().toEpochMilli(), suffix))
        .put("job_id", job.key().jobId())
        .put("session_id", session == null ? null : session.sessionId())
        .put("outputs_hash", usage.outputsHash())
        .put("tokens_processed", usage.inputTokens() + usage.outputTokens())
        .put("started_at", usage.startedAt().getEpochSecond())
        .put("completed_at", usage.completedAt().getEpochSecond())
        .put(
            "latency_ms",
            Math.max(0, Duration.between(usage.startedAt(), usage.completedAt()).toMillis()))
        .put("payment_proof", usage.paymentProof())
        .put("payer", job.key().payer().text())
        .put("model", job.request().model())
        .put("terms", job.terms().word())
        .put("input_tokens", usage.inputTokens())
        .put("output_tokens", usage.outputTokens())
        .put("cost_satoshis", usage.satoshis());
  }

  private static Receipt sign(ObjectNode body, Ed25519PrivateKey key) {
    var author = PeerId.of(key.publicKey());
    Members.withoutNulls(body).put("manifest_id", ExecutionManifest.id(author));
    return new Receipt(
        author,
        Json.PLAIN.valueToTree(JobReceipt.sign(Signatures.members(body, ""), key).members()));
  }

  public String id() {
    return body.get("receipt_id").asText();
  }

  public String jobId() {
    return body.get("job_id").asText();
  }

  public String outputsHash() {
    return body.get("outputs_hash").asText();
  }

  /** Empty in receipts of older peers. */
  public Optional<Long> costSatoshis() {
    return Optional.ofNullable(Members.number(body.path("cost_satoshis")));
  }

  /** Whether it covers the whole job, not one window. */
  public boolean isFinal() {
    return !body.has(SEQUENCE);
  }

  /** Whether the job ran to its end. Older peers send receipts only then. */
  public boolean isCompleted() {
    return isFinal()
        && body.path("result").asText(JobState.COMPLETED.word()).equals(JobState.COMPLETED.word());
  }

  /** Older peers name no payer. */
  public boolean isFor(PeerId payer) {
    return body.path("payer").asText(payer.text()).equals(payer.text());
  }

  /** As {@code mandala receipt verify} reads it. */
  public String json() {
    return new String(Signatures.canonical(body), StandardCharsets.UTF_8);
  }
}
