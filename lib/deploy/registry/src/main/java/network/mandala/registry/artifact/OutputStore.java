package network.mandala.registry.artifact;

import java.io.InputStream;
import java.util.function.Supplier;
import network.mandala.registry.Descriptor;
import network.mandala.registry.Digest;
import network.mandala.registry.Progress;
import network.mandala.registry.Reference;
import network.mandala.registry.RegistryClient;

/**
 * What jobs have written and no Secret can hold, in a registry, as it is. Stateless but for the
 * client, which the caller closes.
 */
public final class OutputStore {
  /** The type of the artifact as a whole. */
  public static final String ARTIFACT_TYPE = "application/vnd.mandala.output.v1";

  /** The type of its one layer: whatever the job wrote. */
  public static final String LAYER_TYPE = "application/octet-stream";

  private final RegistryClient registry;

  public OutputStore(RegistryClient registry) {
    this.registry = registry;
  }

  /**
   * Stores an output under the given tag, or else under its SHA-256.
   *
   * @param bytes opened again for each attempt
   * @param repository in which it is stored
   * @return the artifact by its own digest
   */
  public Reference push(
      Digest content, long size, Supplier<InputStream> bytes, Reference repository) {
    var name = repository.repository();
    registry.pushBlob(name, content, size, bytes, Progress.SILENT);
    var tagged =
        repository.selector().isEmpty()
            ? repository.with(content.value().substring("sha256:".length()))
            : repository;
    return OneLayer.push(
        registry, ARTIFACT_TYPE, new Descriptor(LAYER_TYPE, content, size), tagged);
  }
}
