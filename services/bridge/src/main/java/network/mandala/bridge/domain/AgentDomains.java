package network.mandala.bridge.domain;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.OptimisticUpdate;
import network.mandala.runtime.http.Refusal;

/** Writes a project's domains to its Agent. Also called after each deployment. */
public final class AgentDomains {
  private static final String USUAL_NAME = "agent";

  private final KubernetesClient client;
  private final ProjectStore projects;
  private final JdbiDomains domains;

  public AgentDomains(KubernetesClient client, ProjectStore projects, JdbiDomains domains) {
    this.client = client;
    this.projects = projects;
    this.domains = domains;
  }

  public void write(Project project) {
    write(project, Set.of());
  }

  /**
   * @param dropped hosts to remove
   */
  void write(Project project, Set<String> dropped) {
    if (!OptimisticUpdate.succeeds(
        () -> {
          find(project).ifPresent(agent -> patch(agent, project, dropped));
          return true;
        })) {
      throw Refusal.of(409, "The agent was changed concurrently; try again");
    }
  }

  /** Only one Agent of a project gets the domains. */
  private Optional<Agent> find(Project project) {
    return projects.agents(project).stream()
        .filter(agent -> !agent.isMarkedForDeletion())
        .min(
            Comparator.comparing((Agent agent) -> !USUAL_NAME.equals(agent.getMetadata().getName()))
                .thenComparing(agent -> agent.getMetadata().getName()));
  }

  private void patch(Agent agent, Project project, Set<String> dropped) {
    var metadata = agent.getMetadata();
    var resource =
        client
            .resources(Agent.class)
            .inNamespace(metadata.getNamespace())
            .withName(metadata.getName());
    var version = Map.of("resourceVersion", metadata.getResourceVersion());
    DomainChange.of(agent, domains.allOf(project.getMetadata().getName()), dropped)
        .ifPresent(
            spec -> FieldManager.BRIDGE.merge(resource, Map.of("metadata", version, "spec", spec)));
  }
}
