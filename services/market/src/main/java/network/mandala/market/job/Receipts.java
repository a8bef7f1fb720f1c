package network.mandala.market.job;

import com.fasterxml.jackson.core.type.TypeReference;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.job.InferenceJob;
import network.mandala.http.Json;
import network.mandala.identity.Sha256;
import network.mandala.identity.job.JobReceipt;
import network.mandala.network.job.Usage;
import network.mandala.scheduler.job.Progress;

/**
 * Verifies what a job's Secrets hold. Tenants can write those, but only the operator can write the
 * job's status, which names the key of its receipts. Pure.
 */
final class Receipts {
  private static final TypeReference<Map<String, Object>> MEMBERS = new TypeReference<>() {};

  /**
   * A receipt that the operator signed.
   *
   * @param runner namespace and name
   * @param outputBytes of a window; 0 in the final receipt
   */
  record Verified(Usage usage, String runner, int outputBytes) {}

  private Receipts() {}

  /**
   * @param json null if the Secret has none
   * @param sequence of the window, from 1; 0 for the final receipt
   */
  static Optional<Verified> verify(byte[] json, InferenceJob job, int sequence) {
    var signer = job.getStatus().receipt();
    if (json == null || signer == null) {
      return Optional.empty();
    }
    Map<String, Object> members;
    try {
      members = Json.PLAIN.readValue(json, MEMBERS);
    } catch (IOException _) {
      return Optional.empty();
    }
    if (members == null
        || !job.getMetadata().getUid().equals(members.get("job_id"))
        || !signer.executorPublicKey().equals(members.get("executor_pubkey"))
        || number(members, "sequence") != sequence
        || !JobReceipt.of(members).isSigned()) {
      return Optional.empty();
    }
    var usage =
        new Usage(
            (String) members.get("outputs_hash"),
            number(members, Progress.INPUT_TOKENS),
            number(members, Progress.OUTPUT_TOKENS),
            number(members, Progress.COST),
            Instant.ofEpochSecond(number(members, "started_at")),
            Instant.ofEpochSecond(number(members, "completed_at")),
            (String) members.get(Progress.HOLD));
    return Optional.of(
        new Verified(
            usage, (String) members.get("runner"), (int) number(members, Progress.OUTPUT_BYTES)));
  }

  /** The output, if it has this hash. */
  static Optional<String> whole(byte[] output, String hash) {
    return Optional.of(output)
        .filter(bytes -> hash(bytes).equals(hash))
        .map(bytes -> new String(bytes, StandardCharsets.UTF_8));
  }

  /** The beginning of the output that the windows cover, if it has their hashes. */
  static Optional<String> covered(byte[] output, List<Verified> windows) {
    int end = 0;
    for (var window : windows) {
      int start = end;
      end += window.outputBytes();
      if (end > output.length
          || !hash(Arrays.copyOfRange(output, start, end)).equals(window.usage().outputsHash())) {
        return Optional.empty();
      }
    }
    return Optional.of(new String(output, 0, end, StandardCharsets.UTF_8));
  }

  private static String hash(byte[] bytes) {
    return HexFormat.of().formatHex(Sha256.of(bytes));
  }

  private static long number(Map<String, Object> members, String name) {
    return members.get(name) instanceof Number number ? number.longValue() : 0;
  }
}
