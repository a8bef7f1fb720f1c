package network.mandala.cluster;

/** Which cluster a person asks for. */
public sealed interface ClusterChoice {

  /** They do not say: it is the one of the variable KUBECONFIG, else the local cluster. */
  record Unspecified() implements ClusterChoice {}

  /** The local cluster of plain programs. */
  record Local() implements ClusterChoice {}

  /** K3s in a container of this machine's Docker. */
  record Docker() implements ClusterChoice {}

  /** A context of KUBECONFIG's files, else of {@code ~/.kube/config}. */
  record Context(String name) implements ClusterChoice {}
}
