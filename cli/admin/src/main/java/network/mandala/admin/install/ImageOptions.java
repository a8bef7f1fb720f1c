package network.mandala.admin.install;

import java.util.List;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.registry.Credentials;
import network.mandala.registry.PushAccess;
import network.mandala.registry.Transport;
import network.mandala.terminal.Failure;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/** How Mandala's images reach the nodes: through a registry, or by a command for each node. */
final class ImageOptions {
  private static final String PASSWORD = "MANDALA_REGISTRY_PASSWORD";

  @ArgGroup(exclusive = false)
  private Registry registry;

  @Option(
      names = "--image-import",
      paramLabel = "COMMAND",
      description =
          "Instead of a registry: a shell command that loads an image archive from its standard"
              + " input, such as 'k3s ctr images import -'. Repeat it for each node.")
  private List<String> importCommands = List.of();

  private static final class Registry {
    @Option(
        names = "--image-registry",
        required = true,
        paramLabel = "HOST/PATH",
        description = "Push the images here. Nodes must be able to pull them without a password.")
    private String prefix;

    @Option(
        names = "--registry-user",
        paramLabel = "NAME",
        description = "Log in to that registry, with the password in $" + PASSWORD + ".")
    private String user;

    @Option(names = "--plain-http", description = "That registry has no TLS.")
    private boolean plain;
  }

  private boolean importsIntoNodes() {
    return registry == null;
  }

  /** Imported images are named after the installation's own registry, which gets them later. */
  String prefix(ChartValues values) {
    return registry == null ? ownPrefix(values) : registry.prefix.replaceFirst("/+$", "");
  }

  static String ownPrefix(ChartValues values) {
    var host = values.text("registry.host");
    return (host.isEmpty() ? "registry." + values.text("domain") : host) + "/mandala";
  }

  void deliver(ImageDelivery images) {
    if (importsIntoNodes()) {
      importCommands.forEach(images::importWith);
    } else {
      var host = images.prefix().replaceFirst("/.*", "");
      images.pushOutside(
          new PushAccess(host, registry.plain ? Transport.PLAIN : Transport.TLS, credentials()));
    }
  }

  private Credentials credentials() {
    if (registry.user == null) {
      return Credentials.ANONYMOUS;
    }
    var password = System.getenv(PASSWORD);
    if (password == null) {
      throw new Failure("--registry-user needs its password in the variable " + PASSWORD);
    }
    return new Credentials(registry.user, password);
  }
}
