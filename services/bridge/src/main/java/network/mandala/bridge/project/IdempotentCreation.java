package network.mandala.bridge.project;

import io.fabric8.kubernetes.client.KubernetesClient;
import network.mandala.crds.project.Project;
import network.mandala.identity.HexId;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.runtime.http.Refusal;

/** Creates one project for each caller and idempotency key, and none again after its deletion. */
public final class IdempotentCreation {
  private final ProjectCreation creation;
  private final KubernetesClient client;
  private final JdbiCreatedProjects created;

  public IdempotentCreation(
      ProjectCreation creation, KubernetesClient client, LedgerDatabase database) {
    this.creation = creation;
    this.client = client;
    created = new JdbiCreatedProjects(database);
  }

  /** The same key gives the same project while the caller is a member of it, and 409 afterward. */
  public Project createOnce(ProjectRequest request, String key) {
    var owner = request.owner().hex();
    var id = HexId.derive("mandala project", owner, key);
    // In this order, so that a project that another replica creates now is not taken for deleted.
    boolean wasCreated = created.contains(id);
    // A cache could still have a deleted project, or a removed member.
    var project = client.resources(Project.class).withName(id).get();
    if (project == null ? wasCreated : !isAvailableTo(owner, project)) {
      throw Refusal.of(
          409,
          "This Idempotency-Key created project %s, which was deleted or which you have left: use a new Idempotency-Key"
              .formatted(id));
    }
    var result = project == null ? creation.create(request, id) : project;
    // Only now, so that a request that was refused can be repeated with its key.
    created.add(id);
    return result;
  }

  private static boolean isAvailableTo(String identityKey, Project project) {
    return !project.isMarkedForDeletion()
        && project.getSpec().admins().stream()
            .anyMatch(member -> member.identityKey().equals(identityKey));
  }
}
