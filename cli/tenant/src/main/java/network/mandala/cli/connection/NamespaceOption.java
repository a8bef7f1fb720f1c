package network.mandala.cli.connection;

import picocli.CommandLine.Option;

/** The option {@code --namespace} of commands that work with the installation itself. */
public final class NamespaceOption {
  static final String DEFAULT = "mandala-system";

  @Option(
      names = "--namespace",
      paramLabel = "NAMESPACE",
      defaultValue = DEFAULT,
      description = "Namespace of the installation (default ${DEFAULT-VALUE}).")
  private String namespace;

  public String name() {
    return namespace;
  }
}
