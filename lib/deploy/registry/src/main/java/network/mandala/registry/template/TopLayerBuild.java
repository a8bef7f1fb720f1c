package network.mandala.registry.template;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mandala.http.Json;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.Referrers;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.Limits;
import network.mandala.registry.artifact.SmallSource;
import network.mandala.registry.sbom.Packages;
import network.mandala.registry.sbom.Sbom;

/**
 * Makes the image, SBOM and provenance that the builder would make of a source, by replacing the
 * top layer of an {@link ImageTemplate}. It interprets no file of the source. All references but
 * the base are in one registry.
 *
 * @param template the tag of its record
 * @param source by digest
 * @param plan stands for the plan of the source. The tenant's client says it, and a wrong one can
 *     only start their own program wrongly
 * @param target by tag
 */
public record TopLayerBuild(
    Reference template,
    Reference source,
    String plan,
    Reference base,
    Reference target,
    Limits limits) {

  /** Where the source lies in an image. */
  public static final String APPLICATION = "/app";

  /** What the builder keeps out of the top layer. */
  public static final Set<String> LEFT_OUT = Set.of("node_modules", ".git", ".next/cache");

  public static final String PROVENANCE_TYPE = "application/vnd.in-toto+json";

  private static final int MOST_JSON_BYTES = 64 * 1024;

  /**
   * @param image by digest
   * @param log a few lines for the tenant
   */
  public record Built(Reference image, String log) {}

  /** Empty if the builder is needed: it may make another image, or refuse the source. */
  public Optional<Built> run(RegistryClient registry, LocalDate todayUtc) throws IOException {
    var found =
        ImageTemplate.load(registry, template)
            .filter(earlier -> earlier.plan().equals(plan))
            .filter(earlier -> earlier.source().startsWith(source.with("") + "@"))
            .filter(earlier -> hasCurrentBase(registry, earlier, todayUtc));
    if (found.isEmpty()) {
      return Optional.empty();
    }
    var earlier = found.get();
    var manifest =
        new CacheRecords(registry).findManifest(target.with(earlier.image()), MOST_JSON_BYTES);
    var files =
        manifest.flatMap(_ -> loadSource(registry)).filter(loaded -> installsAs(earlier, loaded));
    if (files.isEmpty()) {
      return Optional.empty();
    }
    var packages = Packages.parse(earlier.packages());
    var image = target.with(replaceTopLayer(registry, manifest.get().json(), files.get()));
    attach(registry, earlier, image, packages);
    return Optional.of(
        new Built(
            image,
            """
            The plan and the dependencies are those of an earlier build: no pod is needed
            Layer application: %d files
            Attached its SBOM (%d packages) and provenance
            Pushed %s
            """
                .formatted(files.get().files(), packages.all().size(), image)));
  }

  /** The builder asks another registry for the base once a day. */
  private boolean hasCurrentBase(RegistryClient registry, ImageTemplate earlier, LocalDate today) {
    if (!base.host().equals(target.host())) {
      return earlier.day().equals(today.toString());
    }
    var current = registry.manifest(base);
    return current.isIndex()
        ? current.json().path("manifests").findValuesAsText("digest").contains(earlier.base())
        : current.digest().value().equals(earlier.base());
  }

  private Optional<SmallSource> loadSource(RegistryClient registry) {
    return new CacheRecords(registry)
        .findManifest(source, MOST_JSON_BYTES)
        .map(Manifest::json)
        .filter(json -> json.path("artifactType").asText().equals(ArtifactStore.ARTIFACT_TYPE))
        .filter(json -> json.path("layers").size() == 1)
        .map(json -> json.path("layers").path(0))
        .filter(layer -> layer.path("mediaType").asText().equals(ArtifactStore.LAYER_TYPE))
        .filter(layer -> layer.path("size").asLong() <= mostPackedBytes())
        .flatMap(
            layer -> SmallSource.parse(load(registry, source, layer, mostPackedBytes()), limits));
  }

  private long mostPackedBytes() {
    return Math.min(SmallSource.MOST_BYTES, limits.expandedBytes());
  }

  private static boolean installsAs(ImageTemplate earlier, SmallSource files) {
    return LEFT_OUT.stream().noneMatch(files::has)
        && ImageTemplate.PACKAGE_FILES.stream()
            .noneMatch(name -> files.has(name) && files.find(name).isEmpty())
        && ImageTemplate.packageFiles(name -> files.find(name).map(Digest::of))
            .equals(earlier.packageFiles());
  }

  private Digest replaceTopLayer(RegistryClient registry, JsonNode manifest, SmallSource files)
      throws IOException {
    var config =
        Json.PLAIN.readTree(load(registry, target, manifest.path("config"), MOST_JSON_BYTES));
    if (!(config.at("/rootfs/diff_ids") instanceof ArrayNode contents
        && !contents.isEmpty()
        && manifest.path("layers").path(contents.size() - 1) instanceof ObjectNode top
        && manifest.path("config") instanceof ObjectNode ofConfig)) {
      throw new IOException("the template " + template + " names no image");
    }
    var out = new ByteArrayOutputStream();
    var digests = files.writeLayer(APPLICATION, out);
    var layer = out.toByteArray();
    registry.pushBlob(
        target.repository(),
        digests.digest(),
        layer.length,
        () -> new ByteArrayInputStream(layer),
        Progress.SILENT);
    top.put("digest", digests.digest().value()).put("size", layer.length);
    contents.set(contents.size() - 1, digests.content().value());
    var changed = Json.bytes(config);
    ofConfig
        .put("digest", registry.pushBlob(target.repository(), changed).value())
        .put("size", changed.length);
    return registry.pushManifest(target, Manifest.IMAGE, Json.bytes(manifest));
  }

  private void attach(
      RegistryClient registry, ImageTemplate earlier, Reference image, Packages packages) {
    var sbom =
        Sbom.of(
            image.with("").toString(),
            image.selector(),
            base.toString(),
            Optional.of(earlier.base()).filter(digest -> !digest.isEmpty()),
            packages);
    var provenance =
        earlier
            .provenance()
            .replace(hex(target.with(earlier.image())), hex(image))
            .replace(hex(Reference.parse(earlier.source())), hex(source));
    new Referrers(registry)
        .attach(
            image,
            List.of(
                new Referrers.Document(Sbom.MEDIA_TYPE, sbom.json()),
                new Referrers.Document(PROVENANCE_TYPE, provenance.getBytes(UTF_8))));
  }

  private static String hex(Reference pinned) {
    return pinned.selector().substring("sha256:".length());
  }

  private static byte[] load(
      RegistryClient registry, Reference repository, JsonNode descriptor, long maxBytes) {
    var content = new ByteArrayOutputStream();
    var digest = new Digest(descriptor.path("digest").asText());
    registry.pullBlob(repository.repository(), digest, () -> content, maxBytes, Progress.SILENT);
    return content.toByteArray();
  }
}
