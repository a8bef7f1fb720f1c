package network.mandala.operator.spore;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import network.mandala.crds.project.Namespaces;
import network.mandala.identity.spore.BundleWriter;
import network.mandala.identity.spore.SbomAttestation;
import network.mandala.identity.spore.SigstoreFile;
import network.mandala.identity.spore.SporeKey;
import network.mandala.identity.spore.SporeManifest;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Referrers;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.artifact.SporeStore;

/** Somebody with a key who packs bundles and publishes them as the command line does. */
public final class Publisher {

  private final SporeKey key = SporeKey.generate(new SecureRandom());
  private final KubernetesClient client;
  private final String project;

  public Publisher(KubernetesClient client, String project) {
    this.client = client;
    this.project = project;
  }

  public String publicKey() {
    return key.publicKey().base64();
  }

  public byte[] pack(String manifest, byte[] program) {
    var out = new ByteArrayOutputStream();
    try {
      BundleWriter.write(
          SporeManifest.parse(manifest.getBytes(StandardCharsets.UTF_8)),
          key,
          () -> new ByteArrayInputStream(program),
          out);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return out.toByteArray();
  }

  /** A small program of this name and version, which needs nothing. */
  public byte[] pack(String name, String version, byte[] program) {
    return pack(
        "{\"name\": \"%s\", \"version\": \"%s\", \"command\": \"program\"}"
            .formatted(name, version),
        program);
  }

  /**
   * Whatever the file is.
   *
   * @return its digest
   */
  public String publish(byte[] bundle) {
    return publish(bundle, List.of());
  }

  /** Publishes it with an SBOM that this publisher's key signs. */
  String publishWithSbom(byte[] bundle) {
    var sbom = "{\"bomFormat\": \"CycloneDX\"}".getBytes(StandardCharsets.UTF_8);
    var signed =
        SbomAttestation.sign(sbom, Digest.of(bundle).value().substring("sha256:".length()), key);
    return publish(bundle, List.of(new Referrers.Document(SbomAttestation.MEDIA_TYPE, signed)));
  }

  String publishWithSigstore(byte[] bundle, byte[] signature) {
    return publish(bundle, List.of(new Referrers.Document(SigstoreFile.MEDIA_TYPE, signature)));
  }

  private String publish(byte[] bundle, List<Referrers.Document> documents) {
    var secret =
        client
            .secrets()
            .inNamespace(Namespaces.ofProject(project))
            .withName(PushAccess.SECRET)
            .get();
    var access = PushAccess.parse(secret.getData());
    var digest = Digest.of(bundle);
    try (var registry =
        new RegistryClient(access.host(), access.credentials(), access.transport())) {
      Path file = Files.createTempFile("bundle", ".spore");
      Files.write(file, bundle);
      var artifact =
          new SporeStore(registry).push(file, digest, access.spores(project), Progress.SILENT);
      if (!documents.isEmpty()) {
        new Referrers(registry).attach(artifact, documents);
      }
      Files.delete(file);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return digest.value().substring("sha256:".length());
  }
}
