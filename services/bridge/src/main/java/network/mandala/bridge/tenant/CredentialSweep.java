package network.mandala.bridge.tenant;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.net.HttpURLConnection;
import java.time.Clock;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.ledger.Ledger;
import network.mandala.tenant.service.MemberRecords;
import network.mandala.tenant.service.Parent;
import network.mandala.tenant.service.ProjectCredentials;

/**
 * Revokes the credentials whose parents ended in a way that did not revoke them: the provider
 * edited the Project, an earlier release removed the member, or a replica died between its two
 * writes.
 */
public final class CredentialSweep {
  private final KubernetesClient client;
  private final ProjectStore projects;
  private final Ledger ledger;
  private final Clock clock;
  private final Set<String> due = ConcurrentHashMap.newKeySet();

  public CredentialSweep(
      KubernetesClient client, ProjectStore projects, Ledger ledger, Clock clock) {
    this.client = client;
    this.projects = projects;
    this.ledger = ledger;
    this.clock = clock;
    projects.onChangeOfMembers(due::add);
  }

  /** Takes the projects whose members have changed. One that fails waits for {@link #sweepAll}. */
  public void sweepChanged() {
    for (var name : List.copyOf(due)) {
      due.remove(name);
      projects.findNamed(name).ifPresent(this::revokeOrphans);
    }
  }

  /** Asks the API server only about projects in which the cache shows an orphan. */
  public void sweepAll() {
    var parents = new JdbiCredentialParents(ledger.database()).ofLive(clock.instant());
    for (var project : projects.all()) {
      if (parents.getOrDefault(BridgeInstallation.accountId(project), List.of()).stream()
              .anyMatch(parent -> hasEnded(parent, project))
          || cleanup(project).isPresent()) {
        due.add(project.getMetadata().getName());
      }
    }
    sweepChanged();
  }

  /** The only tokens that the query gives as parents are revoked ones. */
  private static boolean hasEnded(JdbiCredentialParents.Dependency dependency, Project project) {
    return switch (dependency.parent()) {
      case Parent.Project _ -> false;
      case Parent.Member member ->
          !MemberRecords.rolesIn(project, Set.of())
              .allows(member.identityKey(), dependency.least());
      case Parent.Token _ -> true;
    };
  }

  private void revokeOrphans(Project project) {
    new ProjectCredentials(ledger, BridgeInstallation.accountId(project), clock)
        .revokeOrphans(() -> projects.currentMembers(project));
    cleanup(project).ifPresent(patch -> write(project, patch));
  }

  private Optional<Map<String, Object>> cleanup(Project project) {
    return MemberRecords.cleanup(project, projects.refusedKeys().keys(), clock.instant());
  }

  private void write(Project project, Map<String, Object> patch) {
    try {
      FieldManager.BRIDGE.merge(client.resource(project), patch);
    } catch (KubernetesClientException e) {
      if (e.getCode() == HttpURLConnection.HTTP_CONFLICT) {
        due.add(project.getMetadata().getName());
      } else if (e.getCode() != HttpURLConnection.HTTP_NOT_FOUND) {
        throw e;
      }
    }
  }
}
