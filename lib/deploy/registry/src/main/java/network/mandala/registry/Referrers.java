package network.mandala.registry;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import network.mandala.http.Json;

/**
 * Documents about an image, attached to it as OCI 1.1 says: each is an artifact whose {@code
 * subject} is the image. A registry that keeps no list of them by itself (distribution 3.1 does
 * not) is given one under the tag that clients look for then. Each document has a tag then as well:
 * the garbage collection of distribution 2 deletes what only a list names.
 */
public final class Referrers {
  private static final String EMPTY_TYPE = "application/vnd.oci.empty.v1+json";
  private static final byte[] EMPTY = "{}".getBytes(StandardCharsets.UTF_8);

  private final RegistryClient registry;

  public Referrers(RegistryClient registry) {
    this.registry = registry;
  }

  /**
   * One document.
   *
   * @param mediaType of it, and of the artifact that it comes in
   */
  public record Document(String mediaType, byte[] content) {}

  /** A document that the registry does not list by itself. */
  private record Unlisted(ObjectNode entry, Digest digest, byte[] manifest) {}

  /**
   * Attaches documents to an image. Doing it again changes nothing.
   *
   * @param image by digest
   */
  public void attach(Reference image, List<Document> documents) {
    var subject = registry.manifest(image);
    var config = registry.pushBlob(image.repository(), EMPTY);
    var unlisted = new ArrayList<Unlisted>();
    for (var document : documents) {
      var content = registry.pushBlob(image.repository(), document.content());
      byte[] manifest = manifest(subject, config, document, content);
      var digest = Digest.of(manifest);
      if (!registry.pushReferrer(image.with(digest), manifest)) {
        var entry = Descriptor.of(Manifest.IMAGE, manifest).toJson();
        entry.put("artifactType", document.mediaType());
        unlisted.add(new Unlisted(entry, digest, manifest));
      }
    }
    if (!unlisted.isEmpty()) {
      list(image, unlisted);
    }
  }

  /**
   * The contents of the last few documents of a type, the last one first.
   *
   * @param image by tag or digest
   * @throws RegistryFault also if one is larger than {@code maxBytes}
   */
  public List<byte[]> load(Reference image, String mediaType, int maxCount, long maxBytes) {
    var subject = registry.manifest(image).digest();
    var index =
        registry.findReferrers(image.repository(), subject).orElseGet(() -> listed(image, subject));
    return index.path("manifests").valueStream().toList().reversed().stream()
        .filter(entry -> entry.path("artifactType").asText().equals(mediaType))
        .limit(maxCount)
        .map(entry -> registry.manifest(image.with(digestOf(entry))).json().path("layers").path(0))
        .map(
            layer -> {
              var content = new ByteArrayOutputStream();
              registry.pullBlob(
                  image.repository(), digestOf(layer), () -> content, maxBytes, Progress.SILENT);
              return content.toByteArray();
            })
        .toList();
  }

  private static Digest digestOf(JsonNode descriptor) {
    try {
      return new Digest(descriptor.path("digest").asText());
    } catch (IllegalArgumentException _) {
      throw new RegistryFault(RegistryFault.Kind.CORRUPT, "a referrer has no valid digest");
    }
  }

  private JsonNode listed(Reference repository, Digest image) {
    try {
      return registry.manifest(repository.with(tag(image))).json();
    } catch (RegistryFault fault) {
      if (fault.kind() != RegistryFault.Kind.NOT_FOUND) {
        throw fault;
      }
      return Json.object();
    }
  }

  /** The tag under which a client finds the list when the registry keeps none. */
  static String tag(Digest image) {
    return image.value().replace(':', '-');
  }

  /** A document's own tag: that of the list, and the beginning of the document's digest. */
  private static String tag(Digest image, Digest document) {
    int start = "sha256:".length();
    return tag(image) + "." + document.value().substring(start, start + 12);
  }

  private void list(Reference reference, List<Unlisted> documents) {
    var image = new Digest(reference.selector());
    var list = reference.with(tag(image));
    var listed = Json.array();
    listed.addAll((ArrayNode) listed(reference, image).withArray("manifests"));
    boolean changed = false;
    for (var document : documents) {
      if (listed.findValuesAsText("digest").stream().noneMatch(document.digest().value()::equals)) {
        registry.pushManifest(
            reference.with(tag(image, document.digest())), Manifest.IMAGE, document.manifest());
        listed.add(document.entry());
        changed = true;
      }
    }
    if (changed) {
      var index = Json.object().put("schemaVersion", 2).put("mediaType", Manifest.INDEX);
      index.set("manifests", listed);
      registry.pushManifest(list, Manifest.INDEX, Json.bytes(index));
    }
  }

  private static byte[] manifest(
      Manifest subject, Digest config, Document document, Digest content) {
    var manifest = Json.object();
    manifest.put("schemaVersion", 2);
    manifest.put("mediaType", Manifest.IMAGE);
    manifest.put("artifactType", document.mediaType());
    manifest.set("config", new Descriptor(EMPTY_TYPE, config, EMPTY.length).toJson());
    manifest
        .putArray("layers")
        .add(new Descriptor(document.mediaType(), content, document.content().length).toJson());
    manifest.set("subject", Descriptor.of(subject).toJson());
    return Json.bytes(manifest);
  }
}
