package network.mandala.cli.image;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.http.Json;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.layout.ImagePush;
import network.mandala.terminal.Failure;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarFile;
import org.apache.commons.compress.compressors.CompressorException;
import org.apache.commons.compress.compressors.CompressorStreamFactory;

/** One image in a tar file, laid out as OCI's image-layout.md says. */
final class ImageArchive implements AutoCloseable {
  private static final int LARGEST_MANIFEST = 4 << 20;

  /** Where programs write the whole name of an image, and where its tag, or all of it. */
  private static final String NAME = "io.containerd.image.name";

  private static final String REFERENCE = "org.opencontainers.image.ref.name";

  private final Path file;
  private final TarFile tar;
  private final Map<String, TarArchiveEntry> entries = new HashMap<>();
  private final JsonNode image;

  private ImageArchive(Path file, TarFile tar) throws IOException {
    this.file = file;
    this.tar = tar;
    // 'tar -C FOLDER .' puts "./" before each name.
    tar.getEntries()
        .forEach(entry -> entries.put(entry.getName().replaceFirst("^\\./", ""), entry));
    var images = Json.PLAIN.readTree(bytes("index.json")).path("manifests");
    if (images.size() != 1) {
      throw new Failure("%s holds %d images, not one".formatted(file, images.size()));
    }
    this.image = images.get(0);
  }

  static ImageArchive open(Path file) {
    if (!Files.isRegularFile(file)) {
      throw new Failure("there is no file " + file);
    }
    try {
      refuseCompressed(file);
      var tar = new TarFile(file);
      try {
        return new ImageArchive(file, tar);
      } catch (IOException | RuntimeException e) {
        tar.close();
        throw e;
      }
    } catch (IOException e) {
      throw new Failure("%s cannot be read as an image: %s".formatted(file, e.getMessage()), e);
    }
  }

  /** Layers are read at their offsets in the file, which compression does not allow. */
  private static void refuseCompressed(Path file) throws IOException {
    String format;
    try (var in = new BufferedInputStream(Files.newInputStream(file))) {
      format = CompressorStreamFactory.detect(in);
    } catch (CompressorException notCompressed) {
      return;
    }
    throw new Failure(
        "%s is compressed with %s: decompress it, and push the tar file"
            .formatted(file, format.equals(CompressorStreamFactory.GZIP) ? "gzip" : format));
  }

  /** Name and tag without registry and folders; empty where the file has none. */
  String name() {
    return Stream.of(NAME, REFERENCE)
        .map(annotation -> image.path("annotations").path(annotation).asText())
        .filter(text -> text.contains("/"))
        .map(text -> text.substring(text.lastIndexOf('/') + 1))
        .findFirst()
        .orElse("");
  }

  void push(RegistryClient registry, Reference target, Progress progress) {
    try {
      new ImagePush(registry, name -> open(entry(name)), progress).push(image, target);
    } catch (IOException e) {
      throw new Failure("%s cannot be read: %s".formatted(file, e.getMessage()), e);
    }
  }

  private TarArchiveEntry entry(String name) {
    var entry = entries.get(name);
    if (entry == null) {
      throw new Failure(
          "%s is not an OCI image archive: it has no %s. Docker writes it since version 25; skopeo converts older files."
              .formatted(file, name));
    }
    return entry;
  }

  private byte[] bytes(String name) throws IOException {
    var entry = entry(name);
    if (entry.getSize() > LARGEST_MANIFEST) {
      throw new IOException(name + " is larger than any manifest");
    }
    try (var in = open(entry)) {
      return in.readAllBytes();
    }
  }

  private InputStream open(TarArchiveEntry entry) {
    try {
      return tar.getInputStream(entry);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    try {
      tar.close();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
