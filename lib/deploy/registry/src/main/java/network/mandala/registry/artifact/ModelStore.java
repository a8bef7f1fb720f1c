package network.mandala.registry.artifact;

import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;

/**
 * Models in a registry: artifacts of one layer, which images of runners take over as it is.
 * Stateless but for the client, which the caller closes.
 */
public final class ModelStore {
  /** The type of the artifact as a whole. */
  public static final String ARTIFACT_TYPE = "application/vnd.mandala.model.v1";

  /** The type of its one layer: that of layers of images. */
  public static final String LAYER_TYPE = "application/vnd.oci.image.layer.v1.tar";

  private final RegistryClient registry;

  public ModelStore(RegistryClient registry) {
    this.registry = registry;
  }

  /**
   * Stores a model; what is there already is not uploaded again.
   *
   * @param target in which repository, under which tag; without one it is the SHA-256 of the layer
   * @return the artifact by its own digest
   */
  public Reference push(ModelLayer layer, Reference target, Progress progress) {
    var name = target.repository();
    registry.pushBlob(name, layer.digest(), layer.size(), layer::open, progress);

    var tagged = target.selector().isEmpty() ? target.with(tag(layer.digest())) : target;
    return OneLayer.push(
        registry, ARTIFACT_TYPE, new Descriptor(LAYER_TYPE, layer.digest(), layer.size()), tagged);
  }

  private static String tag(Digest layer) {
    return layer.value().substring("sha256:".length());
  }
}
