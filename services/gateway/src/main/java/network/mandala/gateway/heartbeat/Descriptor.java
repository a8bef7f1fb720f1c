package network.mandala.gateway.heartbeat;

import java.util.List;
import network.mandala.gateway.pool.ServedModel;
import network.mandala.http.Json;
import network.mandala.identity.fedai.KeyProfile;

/** The node descriptor of the fed-ai protocol. */
final class Descriptor {
  private Descriptor() {}

  static String json(
      String nodeId,
      String keyId,
      KeyProfile profile,
      HeartbeatSettings settings,
      int concurrency,
      int load,
      List<ServedModel> models) {
    var descriptor =
        Json.object()
            .put("nodeId", nodeId)
            .put("keyId", keyId)
            .put("endpoint", settings.endpoint().toString());
    Region.of(settings.region(), models).ifPresent(region -> descriptor.put("region", region));
    descriptor.putObject("capacity").put("maxConcurrent", concurrency).put("currentLoad", load);
    descriptor.set(
        "capabilities", Capabilities.json(models, profile, settings.latencyEstimateMs()));
    return descriptor.toString();
  }
}
