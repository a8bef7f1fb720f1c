package network.mandala.operator.image;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;

/** Writes a reproducible image config and manifest (OCI image specification 1.1). */
public final class ImageManifest {

  /** The media type of an uncompressed layer. */
  public static final String PLAIN_LAYER = "application/vnd.oci.image.layer.v1.tar";

  private static final String CONFIG_TYPE = "application/vnd.oci.image.config.v1+json";
  private static final String EPOCH = "1970-01-01T00:00:00Z";

  private ImageManifest() {}

  /**
   * A layer of an image.
   *
   * @param diffId the digest of the layer, unpacked
   */
  public record Layer(String mediaType, Digest digest, long size, String diffId) {

    /** An uncompressed layer. */
    public static Layer plain(Digest digest, long size) {
      return new Layer(PLAIN_LAYER, digest, size, digest.value());
    }
  }

  /** The config of an image that runs {@code program} in {@code folder}. */
  public static byte[] config(
      String architecture, int user, String folder, String program, List<Layer> layers) {
    var config = Json.object();
    config.put("created", EPOCH).put("architecture", architecture).put("os", "linux");
    var run = config.putObject("config");
    run.put("User", user + ":" + user);
    run.put("WorkingDir", folder);
    run.putArray("Entrypoint").add(program);
    return withLayers(config, layers);
  }

  /** The base image's config with other layers. */
  public static byte[] config(BaseImage base, List<Layer> layers) {
    ObjectNode config = base.config().deepCopy();
    // The history is optional, and would not match the layers.
    config.remove("history");
    return withLayers(config.put("created", EPOCH), layers);
  }

  private static byte[] withLayers(ObjectNode config, List<Layer> layers) {
    var root = config.putObject("rootfs").put("type", "layers").putArray("diff_ids");
    layers.forEach(layer -> root.add(layer.diffId()));
    return Json.bytes(config);
  }

  public static byte[] manifest(byte[] config, List<Layer> layers) {
    var manifest = Json.object();
    manifest.put("schemaVersion", 2).put("mediaType", Manifest.IMAGE);
    manifest.set("config", Descriptor.of(CONFIG_TYPE, config).toJson());
    var list = manifest.putArray("layers");
    layers.forEach(
        layer ->
            list.add(new Descriptor(layer.mediaType(), layer.digest(), layer.size()).toJson()));
    return Json.bytes(manifest);
  }
}
