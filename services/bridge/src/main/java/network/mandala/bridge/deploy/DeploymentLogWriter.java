package network.mandala.bridge.deploy;

import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.List;
import java.util.stream.Collectors;
import network.mandala.bridge.log.JdbiProjectLogs;
import network.mandala.bridge.project.ProjectStore;
import network.mandala.crds.agent.Agent;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs the progress of deployments. Every replica does so; the database drops duplicates.
 *
 * <p>It polls, because the bridge may not watch all Agents. So a state between two polls goes
 * unreported.
 */
public final class DeploymentLogWriter {
  private static final Logger log = LoggerFactory.getLogger(DeploymentLogWriter.class);

  /** Older deployments are checked less often. */
  private static final Duration EAGER = Duration.ofMinutes(15);

  /** Older deployments are no longer followed. */
  private static final Duration LONGEST = Duration.ofDays(1);

  private static final int RUNS_BETWEEN = 15;

  private final JdbiDeployments store;
  private final ProjectStore projects;
  private final JdbiProjectLogs logs;
  private int turns;

  public DeploymentLogWriter(JdbiDeployments store, ProjectStore projects, JdbiProjectLogs logs) {
    this.store = store;
    this.projects = projects;
    this.logs = logs;
  }

  /** Logs new progress. Not thread-safe. One project's failure does not block the others. */
  public void publish() {
    turns++;
    publish(turns % RUNS_BETWEEN == 0 ? LONGEST : EAGER);
  }

  void publish(Duration since) {
    store.followed(since).stream()
        .collect(Collectors.groupingBy(ReleaseRequest::project))
        .forEach(this::publish);
  }

  private void publish(String project, List<ReleaseRequest> deployments) {
    var found = projects.find(project);
    if (found.isEmpty() || found.get().getMetadata().getDeletionTimestamp() != null) {
      return;
    }
    List<Agent> agents;
    try {
      agents = projects.agents(found.get());
    } catch (KubernetesClientException e) {
      log.warn("The agents of {} cannot be read now: {}", project, e.getMessage());
      return;
    }
    for (var deployment : deployments) {
      DeploymentMessages.of(deployment, of(deployment, agents))
          .forEach(told -> logs.addOnce(project, deployment.id(), told.what(), told.message()));
    }
  }

  private static Agent of(ReleaseRequest deployment, List<Agent> agents) {
    return agents.stream()
        .filter(agent -> agent.getMetadata().getName().equals(deployment.requested().agent()))
        .findFirst()
        .orElse(null);
  }
}
