package network.mandala.kubernetes.tenant;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import network.mandala.crds.project.Block;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;

/** Sets, lifts and describes the provider's block of a project. */
public final class ProjectBlock {
  private ProjectBlock() {}

  /** Why the text cannot be a reason; empty if it can. Members see it in their terminals. */
  public static Optional<String> problemWith(String reason) {
    return reason.isBlank()
            || reason.length() > Block.MAX_REASON
            || reason.chars().anyMatch(Character::isISOControl)
        ? Optional.of("must be one line of 1 to %d characters".formatted(Block.MAX_REASON))
        : Optional.empty();
  }

  /** Blocks an existing project, or replaces its reason. Returns the project. */
  public static Project set(
      KubernetesClient client, FieldManager manager, String project, String reason) {
    return write(client, manager, project, new Block(reason.strip()));
  }

  /** Idempotent. Returns the project. */
  public static Project lift(KubernetesClient client, FieldManager manager, String project) {
    return write(client, manager, project, null);
  }

  private static Project write(
      KubernetesClient client, FieldManager manager, String project, Block block) {
    return manager.merge(
        client.resources(Project.class).withName(project),
        Map.of("spec", Collections.singletonMap("block", block)));
  }

  public static boolean isBlocked(Project project) {
    return project.getSpec().block() != null;
  }

  /** What its members are told; empty unless the project is blocked. */
  public static Optional<String> describe(Project project) {
    return Optional.ofNullable(project.getSpec().block())
        .map(
            block ->
                "Project %s is blocked by the provider, and its data is kept. Contact the provider. Reason: %s"
                    .formatted(project.getMetadata().getName(), block.reason()));
  }
}
