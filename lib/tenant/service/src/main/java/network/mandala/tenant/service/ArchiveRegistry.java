package network.mandala.tenant.service;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Progress;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.OneLayer;
import network.mandala.registry.layout.ImagePush;
import network.mandala.tenant.api.archive.ArchivedBlob;
import network.mandala.tenant.api.archive.ArchivedImage;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Takes the sources and images of an archive out of the project's registry, and puts them in. */
record ArchiveRegistry(Scope scope) {
  private static final int PART_BYTES = 4 << 20;

  /** Of one image. An index may name any number of manifests, and all are kept in memory. */
  private static final int MAX_MANIFEST_CHARACTERS = 256 << 10;

  ArchivedBlob source(String artifact) {
    return new ArtifactRegistry(scope)
        .read(
            (registry, access) -> {
              var reference = artifact(access, artifact);
              var manifest = registry.manifest(reference);
              OneLayer.contentOf(manifest, ArtifactStore.LAYER_TYPE, reference);
              return blob(manifest.json().path("layers").get(0));
            });
  }

  /** Empty for an image of another registry. */
  Optional<ArchivedImage> image(String image) {
    return new ArtifactRegistry(scope)
        .read((registry, access) -> own(access, image).map(it -> describe(registry, it)));
  }

  private static ArchivedImage describe(RegistryClient registry, Reference image) {
    var texts = new ArrayList<String>();
    Function<Reference, Manifest> read =
        it -> {
          var manifest = registry.manifest(it, bytes -> texts.add(new String(bytes, UTF_8)));
          TenantError.require(
              texts.stream().mapToLong(String::length).sum() <= MAX_MANIFEST_CHARACTERS,
              "the manifests of image %s have more than %d KiB: use an image for fewer platforms"
                  .formatted(image, MAX_MANIFEST_CHARACTERS >> 10));
          return manifest;
        };
    var top = read.apply(image);
    var platforms =
        top.isIndex()
            ? top.json()
                .path("manifests")
                .valueStream()
                .map(it -> read.apply(image.with(it.path("digest").asText())))
                .toList()
            : List.of(top);
    var blobs =
        platforms.stream()
            .map(Manifest::json)
            .flatMap(
                json ->
                    Stream.concat(
                        Stream.of(json.path("config")), json.path("layers").valueStream()))
            .map(ArchiveRegistry::blob)
            .distinct()
            .toList();
    return new ArchivedImage(top.mediaType(), texts, blobs);
  }

  /** Reads only from the repositories that the agent names. */
  byte[] read(Agent agent, String sha256, long offsetBytes) {
    TenantError.require(
        sha256.matches("[0-9a-f]{64}") && offsetBytes >= 0,
        "give a sha256 in lowercase hexadecimal, and an offset of at least 0");
    var digest = new Digest("sha256:" + sha256);
    JsonNode spec = Json.PLAIN.valueToTree(agent.getSpec());
    return new ArtifactRegistry(scope)
        .read(
            (registry, access) ->
                Stream.concat(
                        Stream.ofNullable(agent.getSpec().source().artifact())
                            .map(it -> artifact(access, it)),
                        ArchivedImage.FIELDS.stream()
                            .flatMap(field -> own(access, spec.at(field).asText()).stream()))
                    .map(Reference::repository)
                    .filter(repository -> registry.hasBlob(repository, digest))
                    .findFirst()
                    .map(
                        repository ->
                            registry.readBlob(repository, digest, offsetBytes, PART_BYTES))
                    .orElseThrow(
                        () ->
                            new TenantError(
                                ErrorCode.NOT_FOUND,
                                "agent %s has no blob %s now: export it again"
                                    .formatted(agent.getMetadata().getName(), sha256))));
  }

  /** Stores the manifests of an image whose layers were uploaded, and returns its reference. */
  String store(String agent, ArchivedImage image) {
    var manifests = new HashMap<String, byte[]>();
    image.manifests().stream()
        .map(text -> text.getBytes(UTF_8))
        .forEach(bytes -> manifests.put(Digest.of(bytes).value(), bytes));
    var top = Descriptor.of(image.mediaType(), image.manifests().getFirst().getBytes(UTF_8));
    Function<String, InputStream> files =
        path -> {
          var manifest = manifests.get(path.replace("blobs/sha256/", "sha256:"));
          TenantError.require(
              manifest != null,
              "an image of agent %s lacks a part: upload its layers first".formatted(agent));
          return new ByteArrayInputStream(manifest);
        };
    return new ArtifactRegistry(scope)
        .use(
            (registry, access) -> {
              var repository = access.sources(scope.project(), agent);
              try {
                // With this tag, it is swept like a source once no release uses it.
                new ImagePush(registry, files, Progress.SILENT)
                    .push(top.toJson(), repository.with(top.digest().shortForm()));
              } catch (IOException | IllegalArgumentException e) {
                throw new TenantError(
                    ErrorCode.INVALID,
                    "an image of agent %s has a damaged manifest".formatted(agent),
                    e);
              }
              return repository.with(top.digest()).toString();
            });
  }

  /** An artifact may be named without its host. */
  private static Reference artifact(PushAccess access, String artifact) {
    return own(access, artifact).orElseGet(() -> Reference.parse(access.host() + "/" + artifact));
  }

  private static Optional<Reference> own(PushAccess access, String image) {
    return Optional.of(image)
        .filter(name -> name.startsWith(access.host() + "/"))
        .map(Reference::parse)
        .map(it -> it.selector().isEmpty() ? it.with("latest") : it);
  }

  private static ArchivedBlob blob(JsonNode descriptor) {
    return new ArchivedBlob(
        descriptor.path("digest").asText().replace("sha256:", ""),
        descriptor.path("size").asLong());
  }
}
