package network.mandala.network.message;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import network.mandala.http.Json;
import network.mandala.network.message.ProviderOffering.FreeCapacity;
import network.mandala.network.message.ProviderOffering.Model;
import network.mandala.p2p.PeerId;

/**
 * A provider's signed offering. Any peer can pass it on until it expires.
 *
 * @param json the signed message
 */
public record ProviderAnnouncement(
    PeerId author,
    ProviderOffering offering,
    Duration uptime,
    Instant issuedAt,
    Instant expiresAt,
    String json)
    implements Message {
  private static final int MAX_GPUS = 32;

  static ProviderAnnouncement of(ObjectNode body, PeerId author) {
    var models =
        body.get("models")
            .valueStream()
            .map(
                model ->
                    new Model(
                        model.get("id").asText(),
                        model.get("input_millisatoshis").asLong(),
                        model.get("output_millisatoshis").asLong(),
                        model.get("time_millisatoshis").asLong()))
            .toList();
    var free = body.get("free");
    var offering =
        new ProviderOffering(
            body.get("name").asText().strip(),
            body.path("region").textValue(),
            body.has("bridge_url") ? body.get("bridge_url").asText().strip() : null,
            body.path("bridge_identity_key").textValue(),
            models,
            Members.texts(body.get("gpus")),
            body.path("price_list").textValue(),
            new FreeCapacity(
                free.get("jobs").asInt(),
                Members.number(free.path("cpu_millicores")),
                Members.number(free.path("memory_bytes")),
                Members.number(free.path("gpus"))));
    return new ProviderAnnouncement(
        author,
        offering,
        Duration.ofSeconds(body.get("uptime_seconds").asLong()),
        Members.time(body.get("timestamp")),
        Members.time(body.get("expires_at")),
        new String(Signatures.canonical(body), StandardCharsets.UTF_8));
  }

  /** The body, to be signed. */
  public static ObjectNode toJson(ProviderOffering offering, Duration uptime) {
    var body =
        Json.object()
            .put("name", offering.name())
            .put("region", offering.region())
            .put("bridge_url", offering.bridgeUrl())
            .put("bridge_identity_key", offering.bridgeIdentityKey())
            .put("price_list", offering.priceList())
            .put("uptime_seconds", uptime.toSeconds());
    var models = body.putArray("models");
    for (var model : offering.models().stream().limit(ProviderOffering.MAX_MODELS).toList()) {
      models
          .addObject()
          .put("id", model.id())
          .put("input_millisatoshis", model.inputMillisatoshis())
          .put("output_millisatoshis", model.outputMillisatoshis())
          .put("time_millisatoshis", model.timeMillisatoshis());
    }
    body.set("gpus", Members.array(offering.gpus(), MAX_GPUS));
    var free = offering.free();
    Members.withoutNulls(
        body.putObject("free")
            .put("jobs", free.jobs())
            .put("cpu_millicores", free.cpuMillicores())
            .put("memory_bytes", free.memoryBytes())
            .put("gpus", free.gpus()));
    return Members.withoutNulls(body);
  }
}
