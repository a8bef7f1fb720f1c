package network.mandala.bridge.upload;

import java.nio.file.Path;
import network.mandala.crds.project.Project;
import network.mandala.registry.Digest;

/** Keeps sources under their digests. */
public interface SourceRegistry {
  /**
   * Stores an archive that has been checked. Idempotent.
   *
   * @return the artifact's name, by digest
   * @throws network.mandala.runtime.http.Refusal 503 if it cannot be done now
   */
  String store(Project project, String agent, Path archive, Digest content);
}
