package network.mandala.cli.agent;

import io.fabric8.kubernetes.client.Config;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import network.mandala.cli.connection.Target;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterChoice;
import network.mandala.cluster.ClusterException;
import network.mandala.cluster.ClusterSelection;
import network.mandala.plan.BuildPlan;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;

/**
 * The images of this machine's local cluster, which are made when they are first wanted. Other
 * clusters have those of their provider.
 */
record LocalImages(Cluster cluster) {
  /** The checkout that this command line was started from. */
  private static final String HOME = "mandala.home";

  /** Empty for another cluster. Only the local one has its bridge at this machine itself. */
  static Optional<LocalImages> find(Target target) {
    return switch (target) {
      case Target.Cluster cluster -> find().filter(local -> local.isReachedBy(cluster.client()));
      case Target.Remote remote ->
          "localhost".equals(URI.create(remote.url()).getHost()) ? find() : Optional.empty();
    };
  }

  private static Optional<LocalImages> find() {
    try {
      return Optional.ofNullable(System.getProperty(HOME))
          .flatMap(
              home ->
                  ClusterSelection.of(Path.of(home), System.getenv(), new ClusterChoice.Local())
                      .running())
          .filter(Cluster::makesImages)
          .map(LocalImages::new);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  void provide(List<String> images, Console console) {
    try {
      if (!images.isEmpty()) {
        cluster.provideImages(images, console::progressOfScript);
      }
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  private boolean isReachedBy(KubernetesClient client) {
    return Config.fromKubeconfig(cluster.kubeconfig().toFile())
        .getMasterUrl()
        .equals(client.getConfiguration().getMasterUrl());
  }

  /** Makes what a build needs. Returns whether it does without compilers. */
  boolean provideFor(
      BuildPlan plan, SourceFolder source, String directory, String dockerfile, Console console) {
    provide(
        RequiredImages.of(plan, source.text(Path.of(directory, dockerfile).toString()).orElse("")),
        console);
    if (directory.isEmpty() && !RequiredImages.mayCompile(plan, source)) {
      return true;
    }
    provide(RequiredImages.compilers(plan), console);
    return false;
  }
}
