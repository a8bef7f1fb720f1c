package network.mandala.bridge.project;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.bridge.project.ProjectDeployments.Newest;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Release;
import network.mandala.crds.condition.StatusConditions;

/**
 * Whether a project is online, and with which deployment.
 *
 * @param online the latest deployment serves with all pods ready; an earlier one does not count
 * @param deploymentId that serves; null: what serves came in another way, or nothing does
 */
record ServingStatus(boolean online, String deploymentId) {

  /**
   * @param newest empty: nothing was deployed through the bridge
   */
  static ServingStatus of(List<Agent> agents, Optional<Newest> newest) {
    if (newest.isEmpty()) {
      return new ServingStatus(
          !agents.isEmpty() && agents.stream().allMatch(ServingStatus::isReady),
          agents.stream()
              .map(ServingStatus::deployment)
              .filter(d -> d != null)
              .findFirst()
              .orElse(null));
    }
    var agent = agents.stream().filter(a -> isOf(a, newest.get())).findFirst();
    var deployment = agent.map(ServingStatus::deployment).orElse(null);
    return new ServingStatus(
        newest.get().id().equals(deployment) && agent.filter(ServingStatus::isReady).isPresent(),
        deployment);
  }

  /** The one that was deployed last comes first. */
  static List<Agent> inOrder(List<Agent> agents, Optional<Newest> newest) {
    return agents.stream()
        .sorted(
            Comparator.comparing(
                agent -> newest.filter(deployment -> isOf(agent, deployment)).isEmpty()))
        .toList();
  }

  private static boolean isOf(Agent agent, Newest newest) {
    return agent.getMetadata().getName().equals(newest.agent());
  }

  private static String deployment(Agent agent) {
    var status = agent.getStatus();
    if (status == null || status.release() == null) {
      return null;
    }
    return status.releases().stream()
        .filter(release -> status.release().equals(release.id()))
        .map(Release::deployment)
        .filter(deployment -> deployment != null)
        .findFirst()
        .orElse(null);
  }

  private static boolean isReady(Agent agent) {
    var status = agent.getStatus();
    return status != null
        && agent.getMetadata().getGeneration().equals(status.observedGeneration())
        && StatusConditions.isTrue(agent.getStatus().conditions(), "Ready")
        && !StatusConditions.isFalse(agent.getStatus().conditions(), "RolledOut");
  }
}
