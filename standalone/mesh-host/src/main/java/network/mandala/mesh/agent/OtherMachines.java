package network.mandala.mesh.agent;

import java.util.List;
import java.util.Optional;

/** What agents need from the rest of a mesh. The default methods are those of a single machine. */
public interface OtherMachines {
  /**
   * @param instances how many the app has in the whole mesh
   */
  default Share share(String app, int instances) {
    return new Share(instances, true);
  }

  /** The result is absent if a machine with a share runs an older version, which cannot scale. */
  default Optional<List<Load>> findLoads(String app) {
    return Optional.of(List.of());
  }

  /** Puts a bundle into the repository, if one of them has it. Thread-safe. */
  default void fetchBundle(String digest) {}

  /** Puts an app's files into the store, if one of them has them. Thread-safe. */
  default void fetchFiles(String digest) {}
}
