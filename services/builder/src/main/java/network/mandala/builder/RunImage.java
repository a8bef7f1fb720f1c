package network.mandala.builder;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import network.mandala.registry.Transport;
import network.mandala.registry.artifact.Folders;

/**
 * The image that buildpacks put the program on. Their builder names it in a label; it is laid into
 * a folder for them, in the layout of the OCI, so that they need no registry.
 */
final class RunImage {
  /** Of the builder; JSON. */
  static final String METADATA = "io.buildpacks.builder.metadata";

  /** Where the lifecycle looks for the image {@code mandala.local/run:latest}. */
  private static final String FOLDER = "mandala.local/run/latest";

  /** Where it looks for the image of the build before, from which it takes unchanged layers. */
  private static final String PREVIOUS = "mandala.local/previous/latest";

  /** Where it leaves {@code mandala.local/app:latest}. */
  private static final String RESULT = "mandala.local/app/latest";

  private static final long MOST_BYTES = 4L << 30;

  private final Settings settings;
  private final PrintStream out;

  RunImage(Settings settings, PrintStream out) {
    this.settings = settings;
    this.out = out;
  }

  /** What the buildpacks have made on it. */
  static Path result(Path images) {
    return images.resolve(RESULT);
  }

  void provide() throws IOException {
    var name = nameIn(config(settings.base()));
    out.println("Builder " + settings.base() + ", on " + name);
    download(name, settings.image().resolve(FOLDER));
    var previous = PreviousImage.in(settings).find();
    if (previous.isPresent()) {
      try {
        download(previous.get(), settings.image().resolve(PREVIOUS));
      } catch (BuildFailed gone) {
        out.println("The previous image is gone: all layers are built again");
        Folders.delete(settings.image().resolve(PREVIOUS));
      }
    }
  }

  private Reference nameIn(JsonNode config) {
    var metadata = tree(config.at("/config/Labels").path(METADATA).asText());
    return Stream.of(metadata.at("/images/0/image"), metadata.at("/stack/runImage/image"))
        .map(JsonNode::asText)
        .filter(name -> !name.isEmpty())
        .findFirst()
        .map(RunImage::reference)
        .orElseThrow(
            () ->
                refused(
                    "is not a Cloud Native Buildpacks builder: it names no run image (label "
                        + METADATA
                        + ")",
                    null));
  }

  /** An image without a registry is of Docker Hub. */
  private static Reference reference(String name) {
    int slash = name.indexOf('/');
    var first = slash < 0 ? "" : name.substring(0, slash);
    boolean hasHost = first.matches(".*[.:].*|localhost");
    var full = hasHost ? name : "docker.io/" + (slash < 0 ? "library/" : "") + name;
    var reference = Reference.parse(full);
    return reference.selector().isEmpty() ? reference.with("latest") : reference;
  }

  /** The image at the provider's mirror, if that has it. */
  private Reference mirrored(Reference image) throws IOException {
    var mirror = settings.place().imageMirror();
    if (mirror.isEmpty() || !image.host().matches("(docker|quay)[.]io")) {
      return image;
    }
    var copy = Reference.parse(mirror + "/" + image);
    try (var registry = registry(copy)) {
      registry.manifest(copy);
      return copy;
    } catch (RegistryFault fault) {
      out.println("The mirror does not give " + image + ": " + fault.getMessage());
      return image;
    }
  }

  private JsonNode config(Reference named) throws IOException {
    var image = mirrored(named);
    try (var registry = registry(image)) {
      var manifest = new BaseImage(registry, image, Architecture.ofThisMachine()).manifest();
      var file = settings.temporaryFolder().resolve("config.json");
      var digest = new Digest(manifest.json().at("/config/digest").asText());
      registry.pullBlob(image.repository(), digest, file, MOST_BYTES, Progress.SILENT);
      return Json.PLAIN.readTree(file.toFile());
    } catch (BuildFailed | RegistryFault fault) {
      throw unavailable(named, fault);
    }
  }

  private void download(Reference named, Path folder) throws IOException {
    var image = mirrored(named);
    var blobs = Files.createDirectories(folder.resolve("blobs/sha256"));
    try (var registry = registry(image)) {
      var manifest =
          (ObjectNode)
              new BaseImage(registry, image, Architecture.ofThisMachine()).manifest().json();
      var parts = Stream.concat(Stream.of(manifest.path("config")), stream(manifest, "layers"));
      for (var part : parts.toList()) {
        var digest = new Digest(part.path("digest").asText());
        var file = blobs.resolve(digest.value().substring("sha256:".length()));
        registry.pullBlob(image.repository(), digest, file, MOST_BYTES, Progress.SILENT);
      }
      writeIndex(folder, OciManifest.of(manifest));
    } catch (BuildFailed | RegistryFault fault) {
      throw unavailable(named, fault);
    }
  }

  private static void writeIndex(Path folder, ObjectNode manifest) throws IOException {
    byte[] bytes = Json.PLAIN.writeValueAsBytes(manifest);
    var digest = Digest.of(bytes);
    Files.write(
        folder.resolve("blobs/sha256").resolve(digest.value().substring("sha256:".length())),
        bytes);
    var index = Json.object().put("schemaVersion", 2);
    index
        .putArray("manifests")
        .addObject()
        .put("mediaType", Manifest.IMAGE)
        .put("digest", digest.value())
        .put("size", bytes.length);
    Files.write(folder.resolve("index.json"), Json.PLAIN.writeValueAsBytes(index));
    Files.writeString(folder.resolve("oci-layout"), "{\"imageLayoutVersion\": \"1.0.0\"}");
  }

  private static Stream<JsonNode> stream(JsonNode node, String field) {
    return StreamSupport.stream(node.path(field).spliterator(), false);
  }

  private RegistryClient registry(Reference image) throws IOException {
    boolean own = image.host().equals(settings.target().host());
    return new RegistryClient(
        RegistryHost.of(image.host()),
        settings.place().credentialsFor(image.host()),
        own ? settings.transport() : Transport.TLS);
  }

  private JsonNode tree(String json) {
    try {
      return json.isEmpty() ? Json.object() : Json.PLAIN.readTree(json);
    } catch (IOException e) {
      throw refused("has a label " + METADATA + " that is not JSON", e);
    }
  }

  private BuildFailed refused(String why, Exception cause) {
    return new BuildFailed(
        Reason.BUILDER_INVALID,
        "The image %s %s. Name another one in spec.build.builder, such as heroku/builder:24."
            .formatted(settings.base(), why),
        cause);
  }

  /** Whether it is wrong or only does not answer now, its registry knows. */
  private BuildFailed unavailable(Reference image, RuntimeException fault) {
    if (fault instanceof RegistryFault registry
        && registry.kind() == RegistryFault.Kind.UNAVAILABLE) {
      return ErrorClassifier.classify(fault);
    }
    var why =
        fault instanceof BuildFailed
            ? "is not in its registry, or not for this architecture"
            : "cannot be pulled: " + fault.getMessage();
    return new BuildFailed(
        Reason.BUILDER_INVALID,
        image.equals(settings.base())
            ? "The image %s %s. Correct spec.build.builder, or make the image public."
                .formatted(image, why)
            : "The run image %s of the builder %s %s. Name another builder in spec.build.builder, or make the image public."
                .formatted(image, settings.base(), why),
        fault);
  }
}
