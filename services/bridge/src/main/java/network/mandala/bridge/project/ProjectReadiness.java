package network.mandala.bridge.project;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.ConditionBuilder;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Duration;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectCondition;
import network.mandala.crds.project.ProjectReason;
import network.mandala.crds.project.ProjectStatus;
import network.mandala.kubernetes.tenant.FirstDeposit;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;

/**
 * Decides when a project can be used through this bridge. The operator's word is not enough: it
 * also calls a project ready while it does not reach the ledger, or does not know the bridge yet.
 */
public record ProjectReadiness(ProjectStore projects) {
  /** When a creation that failed should be repeated. */
  public static final Duration RETRY_AFTER = Duration.ofSeconds(5);

  private static final String READY = ProjectCondition.READY.word();
  private static final String NO_ACCESS = "The operator has not given the bridge access to it yet.";

  /**
   * Waits for a new project. One that awaits its deposit is usable once it can be paid.
   *
   * @throws Refusal 503 that says what is missing, or 409 if it was deleted
   */
  Project await(Project created, Duration timeout) {
    var id = created.getMetadata().getName();
    projects.await(
        created, now -> now.isMarkedForDeletion() || findObstacle(now).isEmpty(), timeout);
    var project =
        projects
            .load(id)
            .filter(found -> !found.isMarkedForDeletion())
            .orElseThrow(
                () ->
                    Refusal.of(
                        409,
                        "Project %s was deleted before it was ready: create another"
                            .formatted(id)));
    var obstacle = findObstacle(project);
    if (obstacle.isPresent()) {
      // The command line reads the ID from the first sentence.
      var message =
          "Project %s is not ready yet. %s Repeat the same request: it continues with this project"
              .formatted(id, obstacle.get());
      throw new Refusal(
          Reply.error(503, message).with("retry-after", Long.toString(RETRY_AFTER.toSeconds())));
    }
    return project;
  }

  /** A copy that is not Ready, if the operator says so before the bridge has access. */
  public Project asShown(Project project) {
    var status = project.getStatus();
    if (status == null
        || !StatusConditions.isTrue(status.conditions(), READY)
        || !isKnownToLackAccess(project)) {
      return project;
    }
    var shown = new Project();
    shown.setMetadata(project.getMetadata());
    shown.setSpec(project.getSpec());
    shown.setStatus(
        new ProjectStatus(
            status.observedGeneration(),
            status.projectId(),
            status.namespace(),
            status.registry(),
            status.balance(),
            status.agents(),
            status.conditions().stream().map(ProjectReadiness::preparingIfReady).toList()));
    return shown;
  }

  /** Tells a call that came too early from a fault of the cluster. */
  public ProjectHandler explained(ProjectHandler given) {
    var handler = UnpaidProjects.explained(given);
    return (call, project) -> {
      try {
        return handler.answer(call, project);
      } catch (KubernetesClientException e) {
        boolean isEarly =
            e.getCode() == HttpURLConnection.HTTP_FORBIDDEN
                && !project.isMarkedForDeletion()
                && isKnownToLackAccess(project);
        throw isEarly ? ProjectNamespace.notYet() : e;
      }
    };
  }

  private Optional<String> findObstacle(Project project) {
    // Waiting would not lift a block, and the project says so itself.
    if (project.getSpec().block() != null) {
      return Optional.empty();
    }
    var status = Objects.requireNonNullElseGet(project.getStatus(), ProjectStatus::empty);
    var ready = StatusConditions.find(status.conditions(), READY);
    if (ready.isEmpty()) {
      return Optional.of("The operator has not seen it.");
    }
    if (!StatusConditions.isTrue(status.conditions(), ProjectCondition.NAMESPACE_READY.word())
        && !ProjectReason.AWAITING_DEPOSIT.word().equals(ready.get().getReason())) {
      return Optional.of(ready.get().getMessage());
    }
    // The operator reports a balance only after the welcome credit.
    if (status.balance() == null) {
      return Optional.of("The operator has not opened its account.");
    }
    return FirstDeposit.isAwaitedEmpty(project) || projects.hasAccess(project)
        ? Optional.empty()
        : Optional.of(NO_ACCESS);
  }

  /** What the cache has is still shown while the API server is away. */
  private boolean isKnownToLackAccess(Project project) {
    try {
      return !projects.hasAccess(project);
    } catch (KubernetesClientException unknown) {
      return false;
    }
  }

  private static Condition preparingIfReady(Condition condition) {
    return READY.equals(condition.getType())
        ? new ConditionBuilder(condition)
            .withStatus("False")
            .withReason(ProjectReason.PREPARING.word())
            .withMessage(NO_ACCESS)
            .build()
        : condition;
  }
}
