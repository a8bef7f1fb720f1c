package network.mandala.bridge.project;

import java.net.HttpURLConnection;
import java.security.SecureRandom;
import java.util.Optional;
import network.mandala.crds.project.Project;
import network.mandala.identity.HexId;
import network.mandala.runtime.http.Refusal;

/**
 * Creates one usable project for a request, however often it fails and is repeated. Every route
 * that creates a project comes through here.
 *
 * <p>A project that is not ready in time is kept. Deleting it would need the operator, whose
 * absence is the usual cause, and would close an account that may hold welcome credit. A retry
 * resumes a failed creation, but two identical concurrent requests create two projects.
 */
public final class IdempotentCreation {
  private final ProjectCreation creation;
  private final ProjectStore projects;
  private final JdbiUnfinishedProjects unfinished;
  private final JdbiCreatedProjects created;
  private final SecureRandom random;

  public IdempotentCreation(
      ProjectCreation creation,
      ProjectStore projects,
      JdbiUnfinishedProjects unfinished,
      SecureRandom random) {
    this.creation = creation;
    this.projects = projects;
    this.unfinished = unfinished;
    this.random = random;
    created = new JdbiCreatedProjects(unfinished.database());
  }

  /** Without an idempotency key, a request is a retry if the same one has failed before. */
  public Project create(ProjectRequest request) {
    var fingerprint = request.fingerprint();
    return unfinished
        .claim(fingerprint)
        .flatMap(id -> createOrContinue(request, id, fingerprint))
        .or(() -> createOrContinue(request, HexId.random(random), fingerprint))
        .orElseThrow();
  }

  /** The same key gives the same project while the caller is a member of it, and 409 afterward. */
  public Project createOnce(ProjectRequest request, String key) {
    var id = HexId.derive("mandala project", request.owner().hex(), key);
    return createOrContinue(request, id, id)
        .orElseThrow(
            () ->
                Refusal.of(
                    409,
                    "This Idempotency-Key created project %s, which was deleted or which you have left: use a new Idempotency-Key"
                        .formatted(id)));
  }

  /** Empty if the project was deleted, or the caller has left it. */
  private Optional<Project> createOrContinue(
      ProjectRequest request, String id, String fingerprint) {
    // In this order, so that a project that another replica creates now is not taken for deleted.
    boolean wasCreated = created.contains(id);
    // A cache could still have a deleted project, or a removed member.
    var found = projects.load(id);
    if (found.map(project -> !isAvailableTo(request.owner().hex(), project)).orElse(wasCreated)) {
      unfinished.forget(id);
      return Optional.empty();
    }
    unfinished.begin(id, fingerprint);
    try {
      var project = found.orElseGet(() -> creation.create(request, id, this::isAbandoned));
      // Only now, so that a request that was refused can be repeated with its key.
      created.add(id);
      var usable = creation.complete(project, request);
      unfinished.forget(id);
      return Optional.of(usable);
    } catch (RuntimeException e) {
      if (e instanceof Refusal refusal
          && refusal.reply().status() < HttpURLConnection.HTTP_INTERNAL_ERROR) {
        unfinished.forget(id);
      } else {
        unfinished.release(id);
      }
      throw e;
    }
  }

  /** In this order, because a request is busy until after it has stored its Project. */
  private boolean isAbandoned(String id) {
    return !unfinished.isBusy(id) && projects.load(id).isEmpty();
  }

  private static boolean isAvailableTo(String identityKey, Project project) {
    return !project.isMarkedForDeletion() && ProjectAccess.roleOf(project, identityKey).isPresent();
  }
}
