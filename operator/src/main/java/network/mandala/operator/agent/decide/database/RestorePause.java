package network.mandala.operator.agent.decide.database;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.apps.Deployment;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.data.DataJobs;
import network.mandala.operator.agent.decide.observed.ObservedDatabases;
import network.mandala.operator.agent.decide.release.PodCredentials;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.database.DatabaseBackups;
import network.mandala.operator.database.DatabaseEngine;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.database.DatabaseTask;
import network.mandala.operator.reconcile.Deployments;
import network.mandala.operator.reconcile.Problem;

/** MySQL is restored in place, so the other agents that use it stop too. Pure. */
public final class RestorePause {
  private static final DatabaseEngine ENGINE = DatabaseEngine.MYSQL;

  private RestorePause() {}

  /** The other agents whose MySQL a release uses. */
  public static Stream<String> owners(String agent, ReleaseContent content) {
    var suffix = DatabaseInput.name("", ENGINE);
    return PodCredentials.foreignSecrets(agent, content).stream()
        .filter(secret -> secret.endsWith(suffix))
        .map(secret -> secret.substring(0, secret.length() - suffix.length()));
  }

  /** Why this agent may have no pods; empty if it may. */
  public static Optional<Problem> of(ObservedDatabases observed, Target target) {
    return owners(observed.name(), target.content())
        .map(observed.siblings().agents()::get)
        .filter(owner -> owner != null && hasOpenRestore(owner))
        .findFirst()
        .map(
            owner ->
                new Problem(
                    AgentReason.DATABASE_PREPARING,
                    "The agent is stopped while the %s of agent %s is restored."
                        .formatted(ENGINE.title(), owner.getMetadata().getName())));
  }

  /** Whether the next decision may begin a restore, and must then know the other agents' pods. */
  public static boolean isDue(ObservedDatabases observed) {
    return new DatabaseWork(observed, ENGINE).pending().anyMatch(DatabaseTask.RESTORE::equals);
  }

  /** Whether another agent still has a pod that uses this agent's MySQL, or is about to get one. */
  static boolean awaitsOthers(ObservedDatabases observed) {
    var database = DatabaseInput.name(observed.name(), ENGINE);
    return observed.siblings().workloads().stream()
        .anyMatch(
            workload ->
                switch (workload) {
                  case Deployment deployment ->
                      Deployments.replicas(deployment) > 0
                          && DataJobs.uses(deployment.getSpec().getTemplate().getSpec(), database);
                  case Pod pod -> !DataJobs.hasEnded(pod) && DataJobs.uses(pod.getSpec(), database);
                  default -> false;
                });
  }

  private static boolean hasOpenRestore(Agent owner) {
    var metadata = owner.getMetadata();
    return Stream.ofNullable(owner.getStatus())
        .flatMap(status -> status.databases().stream())
        .filter(database -> database.name().equals(ENGINE.word()))
        .anyMatch(
            database ->
                new DatabaseBackups(
                        metadata.getName(),
                        ENGINE,
                        metadata.getAnnotations(),
                        database,
                        List.of(),
                        List.of())
                    .hasOpenRestore());
  }
}
