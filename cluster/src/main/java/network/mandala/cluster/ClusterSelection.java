package network.mandala.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The one cluster that a command works with. A cluster of somebody else is taken only when it is
 * named, by its context or in KUBECONFIG: {@code ~/.kube/config} alone names none.
 */
public final class ClusterSelection {
  private final ClusterProvider provider;

  private ClusterSelection(ClusterProvider provider) {
    this.provider = provider;
  }

  /**
   * Reads kubeconfigs, and asks no cluster.
   *
   * @param checkout the folder of the repository
   * @param environment the variables of this process
   * @throws ClusterException when the choice leads to no cluster, for example to an unknown context
   */
  public static ClusterSelection of(
      Path checkout, Map<String, String> environment, ClusterChoice choice) {
    var local = new LocalPrograms(checkout.resolve("cluster"), environment);
    var docker = new K3sInDocker(environment);
    return new ClusterSelection(
        switch (choice) {
          case ClusterChoice.Local() -> local;
          case ClusterChoice.Docker() -> docker;
          case ClusterChoice.Context(String name) -> {
            var named = Kubeconfig.variable(environment);
            var files = named.isEmpty() ? List.of(Kubeconfig.standardFile(environment)) : named;
            yield given(Kubeconfig.read(files).context(name), environment, local);
          }
          case ClusterChoice.Unspecified() -> {
            var files = Kubeconfig.variable(environment);
            // What `mandala env` exports stays in a shell when the cluster, and the file, are gone.
            if (files.isEmpty() || isSame(files.getFirst(), local.kubeconfig())) {
              yield local;
            }
            yield isSame(files.getFirst(), docker.kubeconfig())
                ? docker
                : given(Kubeconfig.read(files).currentContext(), environment, local);
          }
        });
  }

  /** A copy of the local cluster's kubeconfig leads to the local cluster too. */
  private static ClusterProvider given(
      KubeconfigContext context, Map<String, String> environment, ClusterProvider local) {
    return context.hasLocalClusterAddress()
        ? local
        : new GivenClusterProvider(context, environment);
  }

  private static boolean isSame(Path one, Path other) {
    return one.toAbsolutePath().normalize().equals(other.toAbsolutePath().normalize());
  }

  /**
   * Says which cluster it is, then starts it where it does not run.
   *
   * @throws ClusterException when that is not possible; its message tells a person what to do
   */
  public Cluster start(Progress progress) {
    return switch (provider.availability()) {
      case Availability.Available(String what) -> {
        progress.say("cluster: " + what);
        yield provider.start(progress);
      }
      case Availability.Unavailable(String reason) -> throw new ClusterException(reason);
    };
  }

  /** The cluster, if there is one already. Never starts one. */
  public Optional<Cluster> running() {
    return provider.running();
  }

  /** Whether it is the local cluster, even on a machine that cannot run it. */
  public boolean isLocal() {
    return provider instanceof LocalPrograms;
  }

  /** For tests: which kind it is. */
  String provider() {
    return provider.name();
  }
}
