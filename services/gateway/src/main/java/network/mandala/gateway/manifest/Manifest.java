package network.mandala.gateway.manifest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.StreamSupport;
import network.mandala.http.Json;

/** Builds the node manifest of the fed-ai protocol. Pure. */
final class Manifest {
  private static final List<String> BANDS = List.of("cpu", "ram", "disk", "net", "gpu");
  private static final String UNKNOWN = "unknown";

  private Manifest() {}

  /**
   * @param relays the result of relay discovery, if any
   */
  static ObjectNode unsigned(
      ManifestSettings settings, JsonNode descriptor, Optional<ObjectNode> relays) {
    var manifest = Json.object();
    manifest.set("id", descriptor.path("nodeId"));
    settings.roles().forEach(manifest.putArray("role_types")::add);
    var bands = manifest.putObject("capability_bands");
    BANDS.forEach(name -> bands.put(name, settings.bands().getOrDefault(name, UNKNOWN)));
    manifest
        .putObject("limits")
        .put("max_concurrency", descriptor.at("/capacity/maxConcurrent").asInt())
        .put("max_payload_bytes", settings.maxBytes())
        .put("max_tokens", outputLimit(descriptor));
    settings.formats().forEach(manifest.putArray("supported_formats")::add);
    manifest.set("pricing_defaults", pricing(descriptor.path("capabilities")));
    manifest.putNull("benchmarks");
    manifest.put("software_version", settings.version());
    manifest.set(
        "relay_discovery", relays.<JsonNode>map(found -> found).orElse(manifest.nullNode()));
    return manifest;
  }

  private static int outputLimit(JsonNode descriptor) {
    return StreamSupport.stream(descriptor.path("capabilities").spliterator(), false)
        .mapToInt(capability -> capability.path("maxTokens").asInt())
        .max()
        .orElse(0);
  }

  /** The highest per-token prices, so that no model costs more than announced. */
  private static ObjectNode pricing(JsonNode capabilities) {
    var mostExpensive =
        StreamSupport.stream(capabilities.spliterator(), false)
            .map(capability -> capability.path("pricing"))
            .filter(price -> price.path("unit").asText().equals("token"))
            .max(
                Comparator.comparingDouble(
                    price ->
                        price.path("inputRate").asDouble() + price.path("outputRate").asDouble()));
    var pricing = Json.object().put("unit", "token");
    pricing.put(
        "input_rate", mostExpensive.map(price -> price.path("inputRate").asDouble()).orElse(0.0));
    pricing.put(
        "output_rate", mostExpensive.map(price -> price.path("outputRate").asDouble()).orElse(0.0));
    return pricing.put(
        "currency", mostExpensive.map(price -> price.path("currency").asText()).orElse("SAT"));
  }
}
