package network.mandala.builder;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;

/**
 * An image in the layout of the OCI, one file for each blob. Strangers' code ran where it was
 * written, so nothing in it is believed: a link in the place of a blob would put what only this
 * container can read into the tenant's image.
 */
final class ImageFolder {
  private static final int MAX_JSON = 4 * 1024 * 1024;
  private static final int MAX_LAYERS = 500;

  private final Path folder;

  ImageFolder(Path folder) {
    this.folder = folder;
  }

  /** A blob of the image, as the manifest describes it. */
  record Blob(Digest digest, long bytes, Path file) {}

  /**
   * @param manifest as it is to be pushed
   * @param blobs each once: the layers, then the configuration
   */
  record Content(byte[] manifest, List<Blob> blobs) {
    /** In their order, the lowest first. */
    List<Blob> layers() {
      return blobs.subList(0, blobs.size() - 1);
    }

    Blob config() {
      return blobs.getLast();
    }

    /** The same layers with another configuration. */
    Content with(byte[] config, Path file) throws IOException {
      Files.write(file, config);
      var blob = new Blob(Digest.of(config), config.length, file);
      var changed = (ObjectNode) json(manifest);
      ((ObjectNode) changed.path("config"))
          .put("digest", blob.digest().value())
          .put("size", blob.bytes());
      var all = new ArrayList<>(layers());
      all.add(blob);
      return new Content(Json.PLAIN.writeValueAsBytes(changed), all);
    }

    long bytes() {
      return blobs.stream().mapToLong(Blob::bytes).sum();
    }
  }

  /** The one image in the folder, checked. */
  Content read() throws IOException {
    try {
      var index = json(bytes(folder.resolve("index.json")));
      require(index.path("manifests").size() == 1, "its index does not name one image");
      var entry = index.path("manifests").get(0);
      var manifest = bytes(blob(entry, Manifest.IMAGE).file());
      require(Digest.of(manifest).equals(digest(entry)), "its manifest has another digest");
      return content(manifest);
    } catch (NoSuchFileException e) {
      throw invalid("it lacks " + folder.relativize(Path.of(e.getFile())), e);
    }
  }

  private Content content(byte[] written) throws IOException {
    require(json(written) instanceof ObjectNode, "its manifest is invalid");
    var image = OciManifest.of((ObjectNode) json(written));
    byte[] manifest = image.equals(json(written)) ? written : Json.PLAIN.writeValueAsBytes(image);
    var layers = image.path("layers");
    require(layers.isArray() && layers.size() <= MAX_LAYERS, "it has too many layers, or none");
    var blobs = new ArrayList<Blob>();
    var seen = new HashSet<Digest>();
    for (JsonNode layer : layers) {
      require(
          layer.path("mediaType").asText().startsWith(OciManifest.LAYER),
          "a layer is of another type");
      require(layer.path("urls").isMissingNode(), "a layer is stored externally");
      if (seen.add(digest(layer))) {
        blobs.add(blob(layer, layer.path("mediaType").asText()));
      }
    }
    blobs.add(blob(image.path("config"), OciManifest.CONFIG));
    return new Content(manifest, blobs);
  }

  private Blob blob(JsonNode descriptor, String type) throws IOException {
    require(type.equals(descriptor.path("mediaType").asText()), "a blob has the wrong media type");
    var digest = digest(descriptor);
    Path file = own(folder.resolve("blobs/sha256").resolve(digest.value().substring(7)));
    long bytes = Files.size(file);
    require(bytes == descriptor.path("size").asLong(-1), "a blob has the wrong size");
    return new Blob(digest, bytes, file);
  }

  private static Digest digest(JsonNode descriptor) {
    try {
      return new Digest(descriptor.path("digest").asText());
    } catch (IllegalArgumentException e) {
      throw invalid("a blob is not named by its digest", e);
    }
  }

  private byte[] bytes(Path file) throws IOException {
    Path own = own(file);
    require(Files.size(own) <= MAX_JSON, "a metadata file is too large");
    return Files.readAllBytes(own);
  }

  /** The file itself; no link, and in no folder that is one. */
  private Path own(Path file) throws IOException {
    Path expected = folder.toRealPath().resolve(folder.relativize(file));
    Path real = file.toRealPath();
    require(
        real.equals(expected) && Files.isRegularFile(real, LinkOption.NOFOLLOW_LINKS),
        "there is a link, or no file, in the place of " + folder.relativize(file));
    return real;
  }

  private static JsonNode json(byte[] bytes) throws IOException {
    try {
      return Json.PLAIN.readTree(bytes);
    } catch (JsonProcessingException e) {
      throw invalid("a metadata file is not JSON", e);
    }
  }

  private static void require(boolean holds, String otherwise) {
    if (!holds) {
      throw invalid(otherwise, null);
    }
  }

  private static BuildFailed invalid(String why, Exception cause) {
    return new BuildFailed(
        Reason.IMAGE_INVALID,
        "The build output is not a valid image (%s): a build step may have changed the builder's files."
            .formatted(why),
        cause);
  }
}
