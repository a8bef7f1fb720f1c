package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Locale;
import network.mandala.http.Json;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Session;
import network.mandala.p2p.PeerId;

/**
 * A payer asks who will do a job.
 *
 * @param input the prompt of an open offer; null if the payer sends it to the peer that it chooses
 * @param inputHash see {@link #hashOfInput}; null if the offer does not commit to a prompt
 * @param heartbeatInterval how often the payer will ask about the job; zero if it does not say
 */
public record WorkOffer(
    JobRequest request, String input, String inputHash, Duration heartbeatInterval)
    implements Message {
  private static final long MAX_SATOSHIS = 2_100_000_000_000_000L;

  @Override
  public PeerId author() {
    return request.key().payer();
  }

  /** SHA-256 of the salt and the prompt. The salt keeps others from confirming a guess. */
  public static String hashOfInput(String salt, String input) {
    return Receipt.hashOf(salt + input);
  }

  static WorkOffer of(ObjectNode body, PeerId author) {
    var input = body.path("input_data").textValue();
    var requirements = body.path("requirements");
    var session = session(body);
    var request =
        new JobRequest(
            new JobKey(author, body.get("job_id").asText()),
            body.get("model").asText(),
            satoshis(body.get("reward").decimalValue(), body.get("currency").asText()),
            input == null
                ? body.path("input_bytes").asInt()
                : input.getBytes(StandardCharsets.UTF_8).length,
            body.path("max_tokens").asInt(JobRequest.DEFAULT_MAX_TOKENS),
            new Requirements(
                requirements.path("min_vram_gb").asDouble(),
                requirements.path("min_ram_gb").asDouble(),
                requirements.path("gpu_vendor").textValue()),
            Members.texts(body.path("policy_refs")),
            session,
            Members.time(body.path("expires_at")),
            body.has(Signatures.SIGNATURE) && body.has("expires_at"));
    return new WorkOffer(
        request,
        input,
        body.path("input_hash").textValue(),
        Duration.ofSeconds(body.path("heartbeat_interval_sec").asInt()));
  }

  private static Session session(ObjectNode body) {
    if (!body.path("mode").asText().equals("session")) {
      return null;
    }
    var session = body.path("session");
    return new Session(
        session.path("session_id").asText(body.get("job_id").asText()),
        (int) session.path("max_tokens_per_window").asDouble(),
        session.path("window_seconds").asInt(),
        session.path("payment_mode").textValue(),
        session.path("heartbeat_interval_sec").asInt());
  }

  /** Rounded down. A reward in another currency is worth nothing here. */
  private static long satoshis(BigDecimal reward, String currency) {
    var satoshis =
        switch (currency.toLowerCase(Locale.ROOT)) {
          case "sat", "sats", "satoshi", "satoshis" -> reward;
          case "bsv" -> reward.movePointRight(8);
          default -> BigDecimal.ZERO;
        };
    return satoshis.min(BigDecimal.valueOf(MAX_SATOSHIS)).longValue();
  }

  /** The body of a batch offer, to be signed. */
  public ObjectNode toJson() {
    var body =
        Json.object()
            .put("job_id", request.key().jobId())
            .put("model", request.model())
            .put("reward", request.maxSatoshis())
            .put("currency", "sat")
            .put("mode", "batch")
            .put("input_data", input)
            .put("input_hash", inputHash)
            .put("input_bytes", request.inputBytes())
            .put("max_tokens", request.maxTokens())
            .put("heartbeat_interval_sec", heartbeatInterval.toSeconds())
            .put("expires_at", request.deadline().getEpochSecond());
    body.putObject("requirements");
    body.putArray("policy_refs");
    return Members.withoutNulls(body);
  }

  @Override
  public String toString() {
    return "WorkOffer[" + request + "]";
  }
}
