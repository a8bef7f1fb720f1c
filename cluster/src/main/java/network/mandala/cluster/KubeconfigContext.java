package network.mandala.cluster;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.internal.KubeConfigUtils;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermissions;

/**
 * One context of a kubeconfig. Prints without its credentials.
 *
 * @param server the URL of the API server
 * @param kubeconfig has this context, its cluster and its user, and nothing else
 */
public record KubeconfigContext(
    String name, String server, io.fabric8.kubernetes.api.model.Config kubeconfig) {

  /** The text of its kubeconfig, with the credentials. */
  public String content() {
    return KubeconfigYaml.write(kubeconfig);
  }

  /**
   * Whether this is the local cluster and its network is gone, as after a reboot. Requests to its
   * private address would then leave by the machine's default route.
   */
  public boolean isStoppedLocalCluster() {
    return isStoppedLocalCluster(Path.of("/sys/class/net"));
  }

  boolean isStoppedLocalCluster(Path interfaces) {
    return name.equals(LocalPrograms.CONTEXT)
        && hasLocalClusterAddress()
        && !Files.exists(interfaces.resolve(LocalPrograms.HOST_LINK));
  }

  boolean hasLocalClusterAddress() {
    return server.startsWith("https://" + LocalPrograms.NODE_ADDRESS + ":");
  }

  /** How a client reaches the cluster; a program that the user's entry names for that is run. */
  public Config config() {
    var config = Config.empty();
    KubeConfigUtils.merge(config, null, kubeconfig);
    return config;
  }

  /**
   * Writes the content for programs that take a file, readable by this user alone. Contexts of the
   * same name at other addresses have files of their own.
   */
  Path writeInto(Path folder) {
    var file =
        folder.resolve(
            "%s-%08x.kubeconfig"
                .formatted(URLEncoder.encode(name, StandardCharsets.UTF_8), server.hashCode()));
    try {
      Files.createDirectories(
          folder,
          PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rwx------")));
      var written = Files.createTempFile(folder, "new-", ".kubeconfig"); // as rw-------
      Files.writeString(written, content());
      return Files.move(written, file, StandardCopyOption.REPLACE_EXISTING);
    } catch (IOException e) {
      throw new UncheckedIOException("cannot write " + file, e);
    }
  }

  @Override
  public String toString() {
    return "context " + name + ", " + server;
  }
}
