package network.mandala.builder;

import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import network.mandala.registry.Digest;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;
import network.mandala.registry.RegistryFault;
import network.mandala.registry.sbom.Packages;
import network.mandala.registry.template.CacheRecords;

/**
 * Dependencies that were installed before, as images of the base and one layer in the project's
 * part of the registry. The image of a program is made on such a one, whether it was there or had
 * to be made: so both have the same digest.
 *
 * <p>Projects share only the layers of the provider's {@code build.sharedCacheProject}, because
 * tenants can write into their own caches.
 */
final class DependencyLayers {
  private static final String TYPE = "application/vnd.mandala.dependencies.v1";
  private static final String IMAGE = "network.mandala.image";
  private static final String PACKAGES = "network.mandala.packages";

  /** Registries take manifests of up to four megabytes. */
  private static final int MOST_PACKAGES_BYTES = 3_000_000;

  private final ImagePush push;
  private final RegistryClient registry;
  private final Reference repository;

  /**
   * @param repository of a project's cache
   * @param registry that it lies in
   */
  DependencyLayers(ImagePush push, RegistryClient registry, Reference repository) {
    this.push = push;
    this.registry = registry;
    this.repository = repository.with("");
  }

  /**
   * @param image of the base and the dependencies, by digest
   * @param packages in them
   */
  record Kept(Reference image, Packages packages) {}

  /** What a build before has kept; nothing when any part of it is gone. */
  Optional<Kept> find(CacheKey key) {
    try {
      var annotations = registry.manifest(repository.with(key.hex())).json().path("annotations");
      var image = repository.with(new Digest(annotations.path(IMAGE).asText()));
      var packages = Packages.parse(annotations.path(PACKAGES).asText());
      registry.manifest(image);
      return Optional.of(new Kept(image, packages));
    } catch (RegistryFault fault) {
      if (fault.kind() == RegistryFault.Kind.NOT_FOUND) {
        return Optional.empty();
      }
      throw fault;
    } catch (IllegalArgumentException notOurs) {
      return Optional.empty();
    }
  }

  /**
   * Makes the image of a base and a layer, and remembers it.
   *
   * @param packages in both
   */
  Kept keep(CacheKey key, Reference base, TarLayer layer, Packages packages)
      throws IOException, InterruptedException {
    var digest = push.pushLayer(registry, base, layer, repository.with(key.ofImage().hex()));
    var kept = new Kept(repository.with(digest), packages);
    var text = packages.json();
    if (text.length() <= MOST_PACKAGES_BYTES) {
      new CacheRecords(registry)
          .store(repository.with(key.hex()), TYPE, Map.of(IMAGE, digest.value(), PACKAGES, text));
    }
    return kept;
  }
}
