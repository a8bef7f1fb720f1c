package network.mandala.registry.layout;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.InputStream;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Function;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;

/** Pushes images of one layout. A layer that several of them share is uploaded once. */
public final class ImagePush {
  private static final int LARGEST_MANIFEST = 4 << 20;

  private final RegistryClient registry;
  private final Function<String, InputStream> files;
  private final Progress progress;

  /** A repository that has the blob. */
  private final Map<Digest, String> pushed = new HashMap<>();

  /**
   * @param files opens a file of the layout by its path
   */
  public ImagePush(
      RegistryClient registry, Function<String, InputStream> files, Progress progress) {
    this.registry = registry;
    this.files = files;
    this.progress = progress;
  }

  /** Goes on with another client, which must be allowed to pull what this one has pushed. */
  public ImagePush continuedBy(RegistryClient other) {
    var next = new ImagePush(other, files, progress);
    next.pushed.putAll(pushed);
    return next;
  }

  /** Pushes what the manifest names first, because a registry refuses it otherwise. */
  public void push(JsonNode descriptor, Reference target) throws IOException {
    var content = manifest(Descriptors.digest(descriptor));
    var manifest = Json.PLAIN.readTree(content);
    for (var platform : manifest.path("manifests")) {
      push(platform, target.with(Descriptors.digest(platform)));
    }
    for (var blob : Descriptors.blobs(manifest)) {
      pushBlob(
          blob, target.repository(), blob == manifest.get("config") ? Progress.SILENT : progress);
    }
    var type = descriptor.path("mediaType").asText();
    registry.pushManifest(target, type.isEmpty() ? Manifest.IMAGE : type, content);
  }

  private byte[] manifest(Digest digest) throws IOException {
    try (var in = files.apply(Descriptors.path(digest))) {
      var content = in.readNBytes(LARGEST_MANIFEST + 1);
      if (content.length > LARGEST_MANIFEST) {
        throw new IOException(Descriptors.path(digest) + " is larger than any manifest");
      }
      return content;
    }
  }

  private void pushBlob(JsonNode blob, String repository, Progress shown) {
    var digest = Descriptors.digest(blob);
    var source = pushed.get(digest);
    if (source == null || !registry.mountBlob(repository, source, digest)) {
      registry.pushBlob(
          repository,
          digest,
          blob.path("size").asLong(),
          () -> files.apply(Descriptors.path(digest)),
          shown);
      pushed.put(digest, repository);
    }
  }
}
