package network.mandala.market.cluster;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.informers.SharedIndexInformer;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import network.mandala.crds.job.InferenceJob;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.AnyChange;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Watches one Project and the market's jobs in it. The market may list those only after the Project
 * exists and the operator has bound its role there. For one thread.
 */
final class ProjectWatch implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(ProjectWatch.class);
  private static final Duration RETRY = Duration.ofSeconds(2);

  /** One project whose jobs cannot be read must not keep the market from serving the others. */
  private static final Duration LONGEST_START = Duration.ofMinutes(2);

  private final KubernetesClient client;
  private final String name;
  private final Runnable onChange;
  private final Clock clock;
  private final SharedIndexInformer<Project> project;

  /** Null while the Project has no namespace. */
  private JobWatch jobs;

  /** Null until a list of jobs has failed. */
  private Instant firstFailure;

  private boolean hasStarted;
  private boolean hasWarned;

  private record JobWatch(
      String projectUid,
      SharedIndexInformer<InferenceJob> informer,
      CompletableFuture<Void> listed,
      Instant retryAt) {}

  ProjectWatch(KubernetesClient client, String name, Runnable onChange, Clock clock) {
    this.client = client;
    this.name = name;
    this.onChange = onChange;
    this.clock = clock;
    project = client.resources(Project.class).withName(name).runnableInformer(0);
    project
        .addEventHandler(new AnyChange<>(_ -> onChange.run()))
        .exceptionHandler((_, _) -> true)
        .start();
  }

  String name() {
    return name;
  }

  /** Whether its jobs have been listed once, or the market should start without them. */
  boolean hasStarted() {
    return hasStarted;
  }

  /** Starts, restarts or stops the watch on jobs, as the Project comes and goes. */
  void followJobs() {
    if (!project.hasSynced()) {
      return;
    }
    var uid = find().map(found -> found.getMetadata().getUid()).orElse("");
    // A retry replaces the failed list, so this comes first.
    if (!hasStarted && jobs != null) {
      hasStarted = mayStartAfter(jobs.listed());
    }
    if (jobs != null && (!jobs.projectUid().equals(uid) || isDueForRetry())) {
      jobs.informer().close();
      jobs = null;
    }
    if (jobs == null && !uid.isEmpty()) {
      jobs = watchJobs(uid);
    }
    if (!hasStarted && uid.isEmpty()) {
      log.warn("Project {} of the policy does not exist. Create it to take its jobs.", name);
    }
    hasStarted |= jobs == null;
  }

  /** A market that started after a failed list would tell payers that their jobs do not exist. */
  private boolean mayStartAfter(CompletableFuture<Void> listed) {
    var state = listed.state();
    if (state != Future.State.FAILED) {
      return state == Future.State.SUCCESS;
    }
    if (firstFailure == null) {
      firstFailure = clock.instant();
    }
    if (clock.instant().isAfter(firstFailure.plus(LONGEST_START))) {
      log.warn(
          "Starting without the jobs of Project {}. Their payers cannot find them until the API server lists them.",
          name);
      return true;
    }
    return isForbidden(listed.exceptionNow());
  }

  private static boolean isForbidden(Throwable failure) {
    return failure instanceof KubernetesClientException refusal
        && refusal.getCode() == HttpURLConnection.HTTP_FORBIDDEN;
  }

  private boolean isDueForRetry() {
    if (jobs.listed().state() != Future.State.FAILED || clock.instant().isBefore(jobs.retryAt())) {
      return false;
    }
    if (!isForbidden(jobs.listed().exceptionNow())) {
      log.warn("Cannot list the jobs of Project {}. Trying again.", name);
    } else if (!hasWarned) {
      log.warn("Cannot list the jobs of Project {}. Waiting for the operator's RoleBinding.", name);
      hasWarned = true;
    }
    return true;
  }

  private JobWatch watchJobs(String projectUid) {
    var informer =
        client
            .resources(InferenceJob.class)
            .inNamespace(Namespaces.ofProject(name))
            .withLabels(ClusterState.LABELS)
            .runnableInformer(0)
            .addEventHandler(new AnyChange<>(_ -> onChange.run()))
            .exceptionHandler((isStarted, _) -> isStarted);
    var listed = informer.start().toCompletableFuture();
    return new JobWatch(projectUid, informer, listed, clock.instant().plus(RETRY));
  }

  /** Empty unless its jobs are known. */
  Optional<ClusterState.PayingProject> state() {
    return find()
        .filter(_ -> jobs != null && jobs.informer().hasSynced())
        .map(found -> new ClusterState.PayingProject(found, jobs.informer().getStore().list()));
  }

  private Optional<Project> find() {
    return project.getStore().list().stream()
        .filter(found -> found.getStatus() != null && found.getStatus().namespace() != null)
        .findFirst();
  }

  @Override
  public void close() {
    project.close();
    if (jobs != null) {
      jobs.informer().close();
    }
  }
}
