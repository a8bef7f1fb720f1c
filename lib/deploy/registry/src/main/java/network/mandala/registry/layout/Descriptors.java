package network.mandala.registry.layout;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import network.mandala.registry.Digest;

/** Reads OCI descriptors. */
final class Descriptors {
  private Descriptors() {}

  static Digest digest(JsonNode descriptor) {
    return new Digest(descriptor.path("digest").asText());
  }

  /** Where a layout keeps the content. */
  static String path(Digest digest) {
    return "blobs/" + digest.value().replace(':', '/');
  }

  /** The layers and the configuration of a manifest. An index has none. */
  static List<JsonNode> blobs(JsonNode manifest) {
    var blobs = new ArrayList<JsonNode>();
    manifest.path("layers").forEach(blobs::add);
    if (manifest.has("config")) {
      blobs.add(manifest.get("config"));
    }
    return blobs;
  }
}
