package network.mandala.bridge.project;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Duration;
import java.util.List;
import network.mandala.crds.project.Project;
import network.mandala.runtime.Pause;
import network.mandala.runtime.http.Refusal;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Deletes projects. The operator removes the namespace and images and closes the account; ledger
 * entries stay. The bridge's own rows go last, so that nothing keeps running unbilled.
 */
public final class ProjectRemoval {
  private static final Logger log = LoggerFactory.getLogger(ProjectRemoval.class);
  private static final Duration POLL_INTERVAL = Duration.ofMillis(500);

  private final KubernetesClient client;
  private final ProjectStore projects;
  private final JdbiNewProjects newProjects;
  private final List<ProjectRows> rows;
  private final Duration maxWait;

  /**
   * @param maxWait how long a caller waits at most
   */
  public ProjectRemoval(
      KubernetesClient client,
      ProjectStore projects,
      JdbiNewProjects newProjects,
      List<ProjectRows> rows,
      Duration maxWait) {
    this.client = client;
    this.projects = projects;
    this.newProjects = newProjects;
    this.rows = List.copyOf(rows);
    this.maxWait = maxWait;
  }

  /** Starts the deletion. */
  public void begin(Project project) {
    client.resources(Project.class).withName(project.getMetadata().getName()).delete();
    // Its reservation would count against its owner's limit until the next sweep.
    newProjects.forget(project.getMetadata().getName());
  }

  /**
   * Removes it and waits.
   *
   * @return false if deletion is still in progress
   */
  public boolean remove(Project project) {
    var name = project.getMetadata().getName();
    client.resources(Project.class).withName(name).delete();
    long end = System.nanoTime() + maxWait.toNanos();
    while (exists(name)) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      Pause.sleepOrThrow(
          POLL_INTERVAL,
          () -> Refusal.of(503, "The bridge is shutting down; the project is still being deleted"));
    }
    forget(name);
    return true;
  }

  /** Removes leftover rows of deleted projects. */
  public void sweep() {
    rows.stream()
        .flatMap(some -> some.projects().get().stream())
        .distinct()
        // Existing projects are found in the cache, without a request.
        .filter(name -> projects.find(name).isEmpty())
        .forEach(this::forget);
  }

  private void forget(String name) {
    rows.forEach(some -> some.forget().accept(name));
    log.info("Removed the records of deleted project {}", name);
  }

  private boolean exists(String name) {
    return client.resources(Project.class).withName(name).get() != null;
  }
}
