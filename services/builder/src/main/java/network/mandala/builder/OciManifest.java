package network.mandala.builder;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.stream.Stream;
import network.mandala.registry.Manifest;

/** Docker and the OCI have different names for the same formats: these are the OCI's. */
final class OciManifest {
  static final String CONFIG = "application/vnd.oci.image.config.v1+json";
  static final String LAYER = "application/vnd.oci.image.layer.v1.tar";

  private static final String CONFIG_OF_DOCKER = "application/vnd.docker.container.image.v1+json";
  private static final String LAYER_OF_DOCKER = "application/vnd.docker.image.rootfs.diff.tar";

  private OciManifest() {}

  /** The same manifest in words of the OCI. What is neither of it nor of Docker stays. */
  static ObjectNode of(ObjectNode manifest) {
    var changed = manifest.deepCopy();
    changed.put("mediaType", Manifest.IMAGE);
    if (changed.path("config") instanceof ObjectNode config) {
      config.put("mediaType", type(config.path("mediaType").asText()));
    }
    for (var layer : changed.path("layers")) {
      if (layer instanceof ObjectNode one) {
        one.put("mediaType", type(one.path("mediaType").asText()));
      }
    }
    return changed;
  }

  private static String type(String name) {
    if (name.equals(CONFIG_OF_DOCKER)) {
      return CONFIG;
    }
    return name.startsWith(LAYER_OF_DOCKER)
        ? LAYER
            + Stream.of("gzip", "zstd")
                .filter(name::endsWith)
                .map(compression -> "+" + compression)
                .findFirst()
                .orElse("")
        : name;
  }
}
