package network.mandala.market.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.time.Clock;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.Runner;
import network.mandala.kubernetes.AnyChange;

/** Caches what the market needs of the cluster. {@link #observe} is for one thread. */
public final class ClusterWatch implements AutoCloseable {
  private final SharedIndexInformer<Runner> runners;
  private final List<ProjectWatch> projects;
  private final Set<String> sharedProjects;

  /**
   * Starts watching, and keeps trying while the API server is down.
   *
   * @param onChange must not block
   */
  public ClusterWatch(
      KubernetesClient client,
      Collection<String> payingProjects,
      Collection<String> sharedProjects,
      Runnable onChange,
      Clock clock) {
    this.sharedProjects = Set.copyOf(sharedProjects);
    runners = client.resources(Runner.class).inAnyNamespace().runnableInformer(0);
    runners
        .addEventHandler(new AnyChange<>(_ -> onChange.run()))
        .exceptionHandler((_, _) -> true)
        .start();
    projects =
        payingProjects.stream()
            .map(name -> new ProjectWatch(client, name, onChange, clock))
            .toList();
  }

  /** Empty until everything that can be listed has been. */
  public Optional<ClusterState> observe() {
    projects.forEach(ProjectWatch::followJobs);
    if (!runners.hasSynced() || !projects.stream().allMatch(ProjectWatch::hasStarted)) {
      return Optional.empty();
    }
    return Optional.of(
        ClusterState.of(
            runners.getStore().list().stream().filter(this::matters).toList(),
            sharedProjects,
            projects.stream().flatMap(project -> project.state().stream()).toList()));
  }

  private boolean matters(Runner runner) {
    var project = Namespaces.projectOf(runner.getMetadata().getNamespace()).orElse("");
    return sharedProjects.contains(project)
        || projects.stream().anyMatch(paying -> paying.name().equals(project));
  }

  @Override
  public void close() {
    runners.close();
    projects.forEach(ProjectWatch::close);
  }
}
