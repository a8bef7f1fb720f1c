package network.mandala.operator.image;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import network.mandala.http.Trust;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.registry.Access;
import network.mandala.registry.Credentials;
import network.mandala.registry.Digest;
import network.mandala.registry.Manifest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import network.mandala.registry.Transport;
import network.mandala.webhook.rule.ImageRules;

/**
 * Copies the provider's base images into the installation's registry, where layers can be added to
 * them. Each reference is copied once, when it is first needed. Thread-safe.
 *
 * @param named the only images that are copied, so a tenant cannot choose whom the operator calls
 * @param elsewhere opens another registry by its host
 */
public record ProviderImages(
    InstallationRegistry installation,
    Set<String> named,
    Function<String, RegistryClient> elsewhere) {

  private static final int TAG_DIGITS = 32;

  /** Those that models and spores are added to. */
  public static ProviderImages of(OperatorConfig config, InstallationRegistry installation) {
    var inference = config.inference();
    var named =
        List.of(
            inference.image(),
            inference.gpuImage(),
            inference.cudaImage(),
            config.images().python());
    return new ProviderImages(installation, Set.copyOf(named), host -> open(host, config));
  }

  /**
   * The copy of a provider's image from another registry; any other image itself.
   *
   * @throws RegistryFault of the kind {@code UNAVAILABLE} if it cannot be copied
   */
  public Reference provide(String image) {
    var source = Reference.parse(image);
    if (!named.contains(image) || source.host().equals(installation.host())) {
      return source;
    }
    var repository = ImageRules.PUBLIC + "/copies/" + source.repository().replaceFirst(".*/", "");
    var target = new Reference(installation.host(), repository, Hashes.hex(image, TAG_DIGITS));
    var rights = List.of(Access.pullAndPush(repository));
    try (var inside = installation.open(ImageRules.PUBLIC, "", rights)) {
      if (!inside.tags(repository).contains(target.selector())) {
        try (var outside = elsewhere.apply(source.host())) {
          copy(
              outside,
              source.selector().isEmpty() ? source.with("latest") : source,
              inside,
              target);
        }
      }
      return target;
    } catch (RegistryFault fault) {
      throw new RegistryFault(
          RegistryFault.Kind.UNAVAILABLE,
          "%s cannot be copied into the installation's registry, because %s"
              .formatted(image, fault.getMessage()));
    }
  }

  /** The manifest goes last, so its tag means a complete copy. */
  private void copy(RegistryClient from, Reference source, RegistryClient to, Reference target) {
    var content = new AtomicReference<byte[]>();
    var manifest = from.manifest(source, content::set);
    if (manifest.isIndex()) {
      manifest = from.manifest(source.with(variantIn(manifest)), content::set);
    }
    var blobs = new BlobCopy(from, source.repository(), to, target.repository());
    blobs.copy(manifest.json().path("config"));
    manifest.json().path("layers").forEach(blobs::copy);
    to.pushManifest(target, manifest.mediaType(), content.get());
  }

  private Digest variantIn(Manifest index) {
    for (var entry : index.json().path("manifests")) {
      if (entry.at("/platform/os").asText().equals("linux")
          && entry.at("/platform/architecture").asText().equals(installation.architecture())) {
        return new Digest(entry.path("digest").asText());
      }
    }
    throw new RegistryFault(
        RegistryFault.Kind.NOT_FOUND, "it has no variant for linux/" + installation.architecture());
  }

  private static RegistryClient open(String host, OperatorConfig config) {
    // Docker Hub serves its API under another name than the one in references.
    var api = host.equals("docker.io") ? "registry-1.docker.io" : host;
    try {
      return config.trustBundleFile() == null
          ? new RegistryClient(api, Credentials.ANONYMOUS, Transport.TLS)
          : new RegistryClient(
              api, Credentials.ANONYMOUS, Transport.TLS, Trust.in(config.trustBundleFile()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
