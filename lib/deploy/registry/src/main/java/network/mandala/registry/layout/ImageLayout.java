package network.mandala.registry.layout;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.DigestInputStream;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.UnaryOperator;
import network.mandala.http.Json;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import org.apache.commons.compress.archivers.tar.TarArchiveEntry;
import org.apache.commons.compress.archivers.tar.TarArchiveOutputStream;

/** A folder of named images that share their blobs. Not thread-safe. */
public final class ImageLayout {
  /** The annotation by which containerd names what it imports. */
  private static final String NAME = "io.containerd.image.name";

  private static final String INDEX = "index.json";
  private static final String MARKER = "oci-layout";
  private static final byte[] VERSION = Json.bytes(Map.of("imageLayoutVersion", "1.0.0"));

  private final Path folder;
  private final Map<Reference, JsonNode> images = new LinkedHashMap<>();

  private ImageLayout(Path folder) {
    this.folder = folder;
  }

  /** An empty one. It is complete after {@link #save}. */
  public static ImageLayout create(Path folder) throws IOException {
    Files.createDirectories(folder.resolve("blobs/sha256"));
    Files.write(folder.resolve(MARKER), VERSION);
    return new ImageLayout(folder);
  }

  public static ImageLayout load(Path folder) throws IOException {
    var layout = new ImageLayout(folder);
    for (var image : Json.PLAIN.readTree(folder.resolve(INDEX).toFile()).path("manifests")) {
      layout.images.put(Reference.parse(image.path("annotations").path(NAME).asText()), image);
    }
    return layout;
  }

  /** The descriptor of each image. */
  public Map<Reference, JsonNode> images() {
    return Collections.unmodifiableMap(images);
  }

  /** The layer files of an image for one platform, from the bottom. */
  public List<Path> layers(Reference image) throws IOException {
    var manifest = Json.PLAIN.readTree(file(Descriptors.digest(images.get(image))).toFile());
    return manifest.path("layers").valueStream().map(Descriptors::digest).map(this::file).toList();
  }

  /**
   * Adds an image, an index or an artifact with all that it names. One that could not be pushed
   * again is a {@link RegistryFault} of the kind {@code CORRUPT}.
   */
  public void pull(RegistryClient registry, Reference reference) throws IOException {
    try {
      var manifest = download(registry, reference);
      for (var platform : manifest.json().path("manifests")) {
        if (download(registry, reference.with(Descriptors.digest(platform)))
            .json()
            .has("manifests")) {
          throw new IllegalArgumentException("it is an index of indexes");
        }
      }
      images.put(reference, Descriptor.of(manifest).toJson());
    } catch (IllegalArgumentException e) {
      throw new RegistryFault(
          RegistryFault.Kind.CORRUPT, reference + " cannot be copied: " + e.getMessage());
    }
  }

  public void save() throws IOException {
    Files.write(folder.resolve(INDEX), index(UnaryOperator.identity()));
  }

  public ImagePush pushTo(RegistryClient registry, Progress progress) {
    return new ImagePush(registry, this::open, progress);
  }

  /** Reads every blob that an image needs, and fails for one that is missing or damaged. */
  public void verify() throws IOException {
    var seen = new LinkedHashSet<Digest>();
    for (var image : images.values()) {
      verify(image, seen);
    }
  }

  /** Writes all images as one tar archive, under new names. Leaves the stream open. */
  public void writeArchive(OutputStream out, UnaryOperator<Reference> rename) throws IOException {
    var tar = new TarArchiveOutputStream(out);
    tar.setLongFileMode(TarArchiveOutputStream.LONGFILE_POSIX);
    tar.setBigNumberMode(TarArchiveOutputStream.BIGNUMBER_POSIX);
    add(tar, MARKER, VERSION);
    add(tar, INDEX, index(rename));
    try (var blobs = Files.list(folder.resolve("blobs/sha256"))) {
      for (var blob : blobs.sorted().toList()) {
        tar.putArchiveEntry(entry("blobs/sha256/" + blob.getFileName(), Files.size(blob)));
        Files.copy(blob, tar);
        tar.closeArchiveEntry();
      }
    }
    tar.finish();
    tar.flush();
  }

  private Manifest download(RegistryClient registry, Reference reference) throws IOException {
    var content = new AtomicReference<byte[]>();
    var manifest = registry.manifest(reference, content::set);
    for (var blob : Descriptors.blobs(manifest.json())) {
      var digest = Descriptors.digest(blob);
      long size = blob.path("size").asLong();
      if (!Files.exists(file(digest))) {
        var partial = folder.resolve("partial");
        try {
          registry.pullBlob(reference.repository(), digest, partial, size, Progress.SILENT);
          Files.move(partial, file(digest));
        } finally {
          Files.deleteIfExists(partial);
        }
      }
      if (Files.size(file(digest)) != size) {
        throw new IllegalArgumentException("it states a wrong size for " + digest);
      }
    }
    Files.write(file(manifest.digest()), content.get());
    return manifest;
  }

  private void verify(JsonNode descriptor, Set<Digest> seen) throws IOException {
    var digest = Descriptors.digest(descriptor);
    if (!seen.add(digest)) {
      return;
    }
    verifyBlob(digest);
    var manifest = Json.PLAIN.readTree(file(digest).toFile());
    for (var platform : manifest.path("manifests")) {
      verify(platform, seen);
    }
    for (var blob : Descriptors.blobs(manifest)) {
      if (seen.add(Descriptors.digest(blob))) {
        verifyBlob(Descriptors.digest(blob));
      }
    }
  }

  private void verifyBlob(Digest digest) throws IOException {
    if (!Files.exists(file(digest))) {
      throw new IOException(file(digest) + " is missing");
    }
    if (!digestOf(file(digest)).equals(digest)) {
      throw new IOException(file(digest) + " is damaged");
    }
  }

  /** The SHA-256 of a file of any size. */
  public static Digest digestOf(Path file) throws IOException {
    try (var in = new DigestInputStream(Files.newInputStream(file), Digest.sha256())) {
      in.transferTo(OutputStream.nullOutputStream());
      return Digest.of(in.getMessageDigest());
    }
  }

  private byte[] index(UnaryOperator<Reference> rename) {
    var index = Json.object().put("schemaVersion", 2);
    var manifests = index.putArray("manifests");
    images.forEach(
        (reference, descriptor) -> {
          ObjectNode named = descriptor.deepCopy();
          named.putObject("annotations").put(NAME, rename.apply(reference).toString());
          manifests.add(named);
        });
    return Json.bytes(index);
  }

  private Path file(Digest digest) {
    return folder.resolve(Descriptors.path(digest));
  }

  private InputStream open(String path) {
    try {
      return Files.newInputStream(folder.resolve(path));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static void add(TarArchiveOutputStream tar, String name, byte[] content)
      throws IOException {
    tar.putArchiveEntry(entry(name, content.length));
    tar.write(content);
    tar.closeArchiveEntry();
  }

  private static TarArchiveEntry entry(String name, long size) {
    var entry = new TarArchiveEntry(name);
    entry.setSize(size);
    return entry;
  }
}
