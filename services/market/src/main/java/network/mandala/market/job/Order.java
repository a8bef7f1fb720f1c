package network.mandala.market.job;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.time.Instant;
import network.mandala.http.Json;
import network.mandala.network.job.JobKey;
import network.mandala.network.job.JobRequest;
import network.mandala.network.job.Requirements;
import network.mandala.network.job.Session;
import network.mandala.network.job.Terms;
import network.mandala.p2p.PeerId;

/**
 * An accepted offer. It is stored in its InferenceJob, so that a restarted market knows it.
 *
 * @param priceSatoshis the most that the job may cost
 * @param promptUid of the immutable Secret with the prompt; null until that exists
 */
record Order(
    JobRequest request,
    Terms terms,
    long priceSatoshis,
    String project,
    Instant submittedAt,
    String promptUid) {

  JobKey key() {
    return request.key();
  }

  String jobName() {
    return "net-" + key().digest();
  }

  String promptName() {
    return jobName() + "-prompt";
  }

  Order withPrompt(String uid) {
    return new Order(request, terms, priceSatoshis, project, submittedAt, uid);
  }

  /** Member by member, because later releases must read it. */
  String json() {
    var json =
        Json.object()
            .put("payer", key().payer().text())
            .put("jobId", key().jobId())
            .put("model", request.model())
            .put("maxSatoshis", request.maxSatoshis())
            .put("inputBytes", request.inputBytes())
            .put("maxTokens", request.maxTokens())
            .put("minVramGb", request.requirements().minVramGb())
            .put("minRamGb", request.requirements().minRamGb())
            .put("gpuVendor", request.requirements().gpuVendor())
            .put("deadline", request.deadline() == null ? null : request.deadline().toString())
            .put("signed", request.signed())
            .put("terms", terms.name())
            .put("priceSatoshis", priceSatoshis)
            .put("project", project)
            .put("submittedAt", submittedAt.toString())
            .put("promptUid", promptUid);
    request.policyRefs().forEach(json.putArray("policyRefs")::add);
    var session = request.session();
    if (session != null) {
      json.putObject("session")
          .put("id", session.sessionId())
          .put("maxTokensPerWindow", session.maxTokensPerWindow())
          .put("windowSeconds", session.windowSeconds())
          .put("paymentMode", session.paymentMode())
          .put("heartbeatIntervalSeconds", session.heartbeatIntervalSeconds());
    }
    return json.toString();
  }

  /** Only for a text that {@link #json} wrote. */
  static Order parse(String text) {
    JsonNode json;
    try {
      json = Json.PLAIN.readTree(text);
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("a signed order is not JSON", e);
    }
    var deadline = json.path("deadline").textValue();
    var request =
        new JobRequest(
            new JobKey(new PeerId(json.path("payer").asText()), json.path("jobId").asText()),
            json.path("model").asText(),
            json.path("maxSatoshis").asLong(),
            json.path("inputBytes").asInt(),
            json.path("maxTokens").asInt(),
            new Requirements(
                json.path("minVramGb").asDouble(),
                json.path("minRamGb").asDouble(),
                json.path("gpuVendor").textValue()),
            json.path("policyRefs").valueStream().map(JsonNode::asText).toList(),
            json.has("session") ? session(json.get("session")) : null,
            deadline == null ? null : Instant.parse(deadline),
            json.path("signed").asBoolean());
    return new Order(
        request,
        Terms.valueOf(json.path("terms").asText()),
        json.path("priceSatoshis").asLong(),
        json.path("project").asText(),
        Instant.parse(json.path("submittedAt").asText()),
        json.path("promptUid").asText());
  }

  private static Session session(JsonNode json) {
    return new Session(
        json.path("id").asText(),
        json.path("maxTokensPerWindow").asInt(),
        json.path("windowSeconds").asInt(),
        json.path("paymentMode").textValue(),
        json.path("heartbeatIntervalSeconds").asInt());
  }
}
