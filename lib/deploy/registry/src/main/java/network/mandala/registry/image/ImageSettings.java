package network.mandala.registry.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.artifact.Folders;
import network.mandala.registry.sbom.PackageFiles;

/**
 * What the makers of an image say about running it.
 *
 * @param user its number; 0: root
 * @param ports of TCP, in rising order
 * @param volumes folders whose data is to stay
 */
public record ImageSettings(long user, List<Integer> ports, List<String> volumes) {
  private static final long MOST_CONFIG_BYTES = 4L << 20;
  private static final long MOST_LAYER_BYTES = 4L << 30;

  /**
   * Layers are read only for a user that has a name, from the top to the first with /etc/passwd.
   *
   * @throws IOException also when the image is not for Linux, or does not know its user
   */
  public static ImageSettings load(RegistryClient registry, Reference image) throws IOException {
    Path folder = Files.createTempDirectory("mandala-image-");
    try {
      return new Reader(registry, image, folder).read();
    } finally {
      Folders.delete(folder);
    }
  }

  private record Reader(RegistryClient registry, Reference image, Path folder) {
    ImageSettings read() throws IOException {
      var manifest = manifest();
      var config =
          Json.PLAIN
              .readTree(pull(manifest.path("config"), MOST_CONFIG_BYTES).toFile())
              .path("config");
      var ports =
          names(config.path("ExposedPorts"))
              .filter(port -> port.matches("[0-9]{1,5}(/tcp)?"))
              .map(port -> Integer.valueOf(port.replace("/tcp", "")));
      return new ImageSettings(
          number(config.path("User").asText("").replaceFirst(":.*", ""), manifest.path("layers")),
          ports.distinct().sorted().toList(),
          names(config.path("Volumes")).sorted().toList());
    }

    /** The variants for all processors are made from one Dockerfile. */
    private JsonNode manifest() throws IOException {
      var manifest = registry.manifest(image);
      if (!manifest.isIndex()) {
        return manifest.json();
      }
      for (var variant : manifest.json().path("manifests")) {
        if (variant.at("/platform/os").asText().equals("linux")) {
          return registry.manifest(image.with(new Digest(variant.path("digest").asText()))).json();
        }
      }
      throw new IOException("it has no variant for Linux");
    }

    private long number(String user, JsonNode layers) throws IOException {
      if (user.isEmpty() || user.equals("root")) {
        return 0;
      }
      if (user.matches("[0-9]{1,10}")) {
        return Long.parseLong(user);
      }
      Path root = folder.resolve("root");
      for (int index = layers.size() - 1;
          index >= 0 && !Files.exists(root.resolve("etc/passwd"));
          index--) {
        Folders.delete(root);
        new PackageFiles(Files.createDirectories(root))
            .add(pull(layers.get(index), MOST_LAYER_BYTES));
      }
      try {
        return Long.parseLong(new NumericUser(root).of(user).replaceFirst(":.*", ""));
      } catch (NumericUser.UnknownUser | NumberFormatException unknown) {
        throw new IOException("the number of its user was not found in its /etc/passwd", unknown);
      }
    }

    private Path pull(JsonNode blob, long mostBytes) {
      Path file = folder.resolve("blob");
      registry.pullBlob(
          image.repository(),
          new Digest(blob.path("digest").asText()),
          file,
          mostBytes,
          Progress.SILENT);
      return file;
    }

    private static Stream<String> names(JsonNode object) {
      return object.properties().stream().map(Map.Entry::getKey);
    }
  }
}
