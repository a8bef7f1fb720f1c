package network.mandala.cli.connection;

import java.util.Map;
import network.mandala.cluster.ClusterChoice;
import network.mandala.cluster.ClusterException;
import network.mandala.cluster.ClusterSelection;
import network.mandala.terminal.Failure;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Option;

/**
 * The options of the commands that start, install, look at and stop a cluster: {@code --context} or
 * {@code --cluster}. Without either it is the one of the variable KUBECONFIG, else the local one.
 */
public final class ClusterOption {
  @ArgGroup private Named named = new Named();

  private static final class Named {
    @Option(
        names = "--context",
        paramLabel = "NAME",
        description =
            "Use this context of $KUBECONFIG or ~/.kube/config. If only $KUBECONFIG is set,"
                + " its current context is used.")
    private String context;

    @Option(
        names = "--cluster",
        paramLabel = "KIND",
        description =
            "local: plain programs on this machine, for Linux and root (the default); docker: K3s"
                + " in a container.")
    private Kind kind;
  }

  private enum Kind {
    LOCAL,
    DOCKER
  }

  /** The cluster that is meant; it is neither asked nor started. */
  public ClusterSelection select(Checkout checkout) {
    return select(checkout, System.getenv());
  }

  ClusterSelection select(Checkout checkout, Map<String, String> environment) {
    try {
      return ClusterSelection.of(checkout.root(), environment, choice());
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  private ClusterChoice choice() {
    if (named.context != null) {
      return new ClusterChoice.Context(named.context);
    }
    return switch (named.kind) {
      case null -> new ClusterChoice.Unspecified();
      case LOCAL -> new ClusterChoice.Local();
      case DOCKER -> new ClusterChoice.Docker();
    };
  }
}
