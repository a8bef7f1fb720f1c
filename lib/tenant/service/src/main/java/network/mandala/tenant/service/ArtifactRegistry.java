package network.mandala.tenant.service;

import io.fabric8.kubernetes.api.model.Secret;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Reference;
import network.mandala.registry.Referrers;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import network.mandala.registry.artifact.ArtifactStore;
import network.mandala.registry.artifact.ModelStore;
import network.mandala.registry.artifact.OneLayer;
import network.mandala.registry.artifact.OutputStore;
import network.mandala.registry.artifact.SporeStore;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.request.Blob;

/** A project's repositories, with the credential that the operator keeps for it. */
record ArtifactRegistry(Scope scope) {
  private static final int MAX_DOCUMENTS = 4;

  void upload(Blob blob, Supplier<InputStream> content) {
    use(
        (registry, access) -> {
          registry.pushBlob(
              target(access, blob).repository(),
              digest(blob),
              blob.sizeBytes(),
              content,
              Progress.SILENT);
          return blob;
        });
  }

  /** Fetches a blob that was uploaded. */
  void download(Blob blob, Path file) {
    use(
        (registry, access) -> {
          var repository = target(access, blob).repository();
          if (!registry.hasBlob(repository, digest(blob))) {
            throw new TenantError(
                ErrorCode.NOT_FOUND,
                "the registry has no blob %s: upload it first".formatted(blob.sha256()));
          }
          registry.pullBlob(repository, digest(blob), file, blob.sizeBytes(), Progress.SILENT);
          return blob;
        });
  }

  /** What {@link #register} would return, but for the digest. */
  String placeholder(Blob blob) {
    return target(access(), blob).with(digest(blob)).toString();
  }

  String register(Blob blob, Map<String, byte[]> documents) {
    TenantError.require(
        documents.size() <= MAX_DOCUMENTS,
        "an artifact has at most %d documents".formatted(MAX_DOCUMENTS));
    var types =
        switch (blob.kind()) {
          case SOURCE -> List.of(ArtifactStore.ARTIFACT_TYPE, ArtifactStore.LAYER_TYPE);
          case MODEL -> List.of(ModelStore.ARTIFACT_TYPE, ModelStore.LAYER_TYPE);
          case SPORE -> List.of(SporeStore.ARTIFACT_TYPE, SporeStore.LAYER_TYPE);
          case LAYER ->
              throw new TenantError(
                  ErrorCode.INVALID, "a layer is registered with its image, by agent.import");
        };
    return use(
        (registry, access) -> {
          var target = target(access, blob);
          if (!registry.hasBlob(target.repository(), digest(blob))) {
            throw new TenantError(
                ErrorCode.NOT_FOUND,
                "the registry has no blob %s: upload it first".formatted(blob.sha256()));
          }
          var artifact =
              OneLayer.push(
                  registry,
                  types.getFirst(),
                  new Descriptor(types.getLast(), digest(blob), blob.sizeBytes()),
                  target);
          if (!documents.isEmpty()) {
            new Referrers(registry)
                .attach(
                    artifact,
                    documents.entrySet().stream()
                        .map(
                            document ->
                                new Referrers.Document(document.getKey(), document.getValue()))
                        .toList());
          }
          return artifact.toString();
        });
  }

  /** The digest of a job's file, given its artifact without the host. */
  Digest outputDigest(String artifact) {
    return use(
        (registry, access) -> {
          var reference = Reference.parse(access.host() + "/" + artifact);
          return OneLayer.contentOf(
              registry.manifest(reference), OutputStore.LAYER_TYPE, reference);
        });
  }

  void pullOutput(String artifact, OutputStream out) {
    var digest = outputDigest(artifact);
    use(
        (registry, access) -> {
          registry.pullBlob(
              Reference.parse(access.host() + "/" + artifact).repository(),
              digest,
              () -> out,
              Long.MAX_VALUE,
              Progress.SILENT);
          return digest;
        });
  }

  private Reference target(PushAccess access, Blob blob) {
    return switch (blob.kind()) {
      case SOURCE, LAYER -> access.sources(scope.project(), blob.name());
      case MODEL -> access.model(scope.project(), blob.name()).with(blob.sha256());
      case SPORE -> access.spores(scope.project()).with(blob.sha256());
    };
  }

  private static Digest digest(Blob blob) {
    return new Digest("sha256:" + blob.sha256());
  }

  <T> T use(BiFunction<RegistryClient, PushAccess, T> work) {
    return use(access(), work);
  }

  /** With the credential that reads all of the project's sources and images. */
  <T> T read(BiFunction<RegistryClient, PushAccess, T> work) {
    var secret = scope.resource(Secret.class, PushAccess.PULL_SECRET).get();
    if (secret == null) {
      throw scope.notReady();
    }
    return use(access().forPulls(secret.getData()), work);
  }

  private static <T> T use(PushAccess access, BiFunction<RegistryClient, PushAccess, T> work) {
    try (var registry =
        new RegistryClient(access.host(), access.credentials(), access.transport())) {
      return work.apply(registry.failWhilePaused(), access);
    } catch (RegistryFault fault) {
      var code =
          switch (fault.kind()) {
            case NOT_FOUND -> ErrorCode.NOT_FOUND;
            case UNAVAILABLE -> ErrorCode.UNAVAILABLE;
            case DENIED, CORRUPT, TOO_LARGE, UNEXPECTED -> ErrorCode.CONFLICT;
          };
      var advice =
          fault.kind() == RegistryFault.Kind.DENIED ? "" : ". Run this again, or ask the provider";
      throw new TenantError(code, fault.getMessage() + advice, fault);
    }
  }

  private PushAccess access() {
    var secret = scope.resource(Secret.class, PushAccess.SECRET).get();
    if (secret == null) {
      scope.requireReady();
      throw scope.notReady();
    }
    try {
      return PushAccess.parse(secret.getData());
    } catch (IllegalArgumentException e) {
      throw new TenantError(
          ErrorCode.UNAVAILABLE, e.getMessage() + "; the operator repairs it, so try again", e);
    }
  }
}
