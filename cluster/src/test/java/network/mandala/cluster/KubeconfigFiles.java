package network.mandala.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;

/** Small kubeconfigs for tests. */
final class KubeconfigFiles {
  private KubeconfigFiles() {}

  /** One with a single context, which is the current one. */
  static Path write(Path file, String context, String server) throws IOException {
    Files.createDirectories(file.getParent());
    return Files.writeString(
        file,
        """
        apiVersion: v1
        kind: Config
        clusters: [{name: cluster-of-%1$s, cluster: {server: "%2$s"}}]
        users: [{name: user-of-%1$s, user: {token: secret-of-%1$s}}]
        contexts: [{name: %1$s, context: {cluster: cluster-of-%1$s, user: user-of-%1$s}}]
        current-context: %1$s
        """
            .formatted(context, server));
  }
}
