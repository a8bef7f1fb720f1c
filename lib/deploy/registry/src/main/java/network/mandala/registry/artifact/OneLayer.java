package network.mandala.registry.artifact;

import java.nio.charset.StandardCharsets;
import network.mandala.http.Json;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;

/** The manifest of an artifact that is one file, as OCI 1.1 says it. */
public final class OneLayer {
  /** The content of the configuration, which such an artifact does not have. */
  static final byte[] EMPTY_CONFIG = "{}".getBytes(StandardCharsets.UTF_8);

  private static final String EMPTY_CONFIG_TYPE = "application/vnd.oci.empty.v1+json";

  private OneLayer() {}

  static byte[] manifest(String type, String layerType, Digest layer, long size) {
    var manifest = Json.object();
    manifest.put("schemaVersion", 2);
    manifest.put("mediaType", Manifest.IMAGE);
    manifest.put("artifactType", type);
    manifest.set("config", Descriptor.of(EMPTY_CONFIG_TYPE, EMPTY_CONFIG).toJson());
    manifest.putArray("layers").add(new Descriptor(layerType, layer, size).toJson());
    return Json.bytes(manifest);
  }

  /**
   * The digest of the one file.
   *
   * @throws RegistryFault when it is an artifact of another kind
   */
  public static Digest contentOf(Manifest manifest, String layerType, Reference artifact) {
    var layers = manifest.json().path("layers");
    if (layers.size() != 1 || !layers.get(0).path("mediaType").asText().equals(layerType)) {
      throw new RegistryFault(
          RegistryFault.Kind.CORRUPT, "%s has no layer of type %s".formatted(artifact, layerType));
    }
    return new Digest(layers.get(0).path("digest").asText());
  }

  /**
   * Makes an artifact of a blob that the repository has. Without a tag, it gets one made of its
   * digest.
   */
  public static Reference push(
      RegistryClient registry, String type, Descriptor layer, Reference target) {
    registry.pushBlob(target.repository(), EMPTY_CONFIG);
    var manifest = manifest(type, layer.mediaType(), layer.digest(), layer.size());
    var tagged =
        target.selector().isEmpty() ? target.with(Digest.of(manifest).shortForm()) : target;
    return target.with(registry.pushManifest(tagged, Manifest.IMAGE, manifest));
  }
}
