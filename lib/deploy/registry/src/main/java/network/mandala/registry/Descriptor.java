package network.mandala.registry;

import com.fasterxml.jackson.databind.node.ObjectNode;
import network.mandala.http.Json;

/** How a manifest or an index names content (OCI image specification 1.1). */
public record Descriptor(String mediaType, Digest digest, long size) {

  public static Descriptor of(String mediaType, byte[] content) {
    return new Descriptor(mediaType, Digest.of(content), content.length);
  }

  public static Descriptor of(Manifest manifest) {
    return new Descriptor(manifest.mediaType(), manifest.digest(), manifest.size());
  }

  /** The order of the members is fixed, because digests of manifests depend on it. */
  public ObjectNode toJson() {
    return Json.object()
        .put("mediaType", mediaType)
        .put("digest", digest.value())
        .put("size", size);
  }
}
