package network.mandala.images;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.cloud.tools.jib.api.Containerizer;
import com.google.cloud.tools.jib.api.Jib;
import com.google.cloud.tools.jib.api.RegistryImage;
import com.google.cloud.tools.jib.api.TarImage;
import com.google.cloud.tools.jib.api.buildplan.ImageFormat;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.commons.compress.archivers.examples.Expander;
import org.apache.commons.compress.archivers.tar.TarFile;

/**
 * What our images stand on: any image with glibc. Either a reference in a registry, or {@code
 * LAYOUT!REFERENCE}: one image out of an OCI layout, a folder or a tar file, that may hold several.
 */
final class BaseImage {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final List<String> NAMES =
      List.of("io.containerd.image.name", "org.opencontainers.image.ref.name");

  private final Path layout;
  private final JsonNode config;
  private final List<JsonNode> layers = new ArrayList<>();

  private BaseImage(Path source, String reference, Path work) throws IOException {
    if (!Files.exists(source)) {
      throw new IOException(
          "there is no file %s with the base image %s".formatted(source, reference));
    }
    layout = Files.isDirectory(source) ? source : unpack(source, work.resolve("base"));
    var manifest = readBlob(findManifest(reference, source));
    config = readBlob(manifest.get("config"));
    manifest.get("layers").forEach(layers::add);
  }

  /**
   * @param work where an image from a registry or a tar file is kept meanwhile
   */
  static BaseImage open(String base, Path work) throws Exception {
    int bang = base.indexOf('!');
    if (bang >= 0) {
      return new BaseImage(Path.of(base.substring(0, bang)), base.substring(bang + 1), work);
    }
    var pulled = work.resolve("pulled.tar");
    Jib.from(RegistryImage.named(base))
        .setFormat(ImageFormat.OCI)
        .containerize(
            Containerizer.to(TarImage.at(pulled).named(base))
                .setToolName("mandala")
                .setBaseImageLayersCache(work.resolve("base-layers"))
                .setApplicationLayersCache(work.resolve("layers")));
    return new BaseImage(pulled, base, work);
  }

  /** How it is run and for which machines. */
  JsonNode config() {
    return config;
  }

  /** As its manifest names them, the lowest first. */
  List<JsonNode> layers() {
    return List.copyOf(layers);
  }

  Path blob(JsonNode descriptor) throws IOException {
    return file(LayoutWriter.blob(descriptor.get("digest").asText()));
  }

  private Path file(String name) throws IOException {
    var file = layout.resolve(name);
    if (!Files.isRegularFile(file)) {
      throw new IOException("the image layout has no " + name);
    }
    return file;
  }

  private static Path unpack(Path tar, Path folder) throws IOException {
    try (var archive = new TarFile(tar)) {
      new Expander().expand(archive, folder);
    }
    return folder;
  }

  private JsonNode findManifest(String reference, Path file) throws IOException {
    var found = new ArrayList<String>();
    try (var index = Files.newInputStream(file("index.json"))) {
      for (var manifest : JSON.readTree(index).get("manifests")) {
        for (var name : NAMES) {
          var annotation = manifest.path("annotations").path(name).asText();
          if (annotation.equals(reference)) {
            return manifest;
          }
          if (!annotation.isEmpty()) {
            found.add(annotation);
          }
        }
      }
    }
    throw new IOException(file + " holds no image " + reference + ", only " + found);
  }

  private JsonNode readBlob(JsonNode descriptor) throws IOException {
    return JSON.readTree(blob(descriptor).toFile());
  }
}
