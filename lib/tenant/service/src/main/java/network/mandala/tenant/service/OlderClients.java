package network.mandala.tenant.service;

import java.util.List;
import java.util.Map;
import java.util.function.Function;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.DomainTarget;
import network.mandala.tenant.api.view.Domain;

/**
 * The state of /api/v1 for one project: its variables, deployments, and domains that wait for an
 * agent.
 */
public interface OlderClients {
  OlderClients NONE = new OlderClients() {};

  /** Names of the Secrets that all pushed agents get. */
  default List<String> projectSecrets() {
    return List.of();
  }

  /** Records a push as a deployment. {@code write} takes the annotations that refer to it. */
  default Agent deploy(
      String agent, Map<String, Object> spec, Function<Map<String, String>, Agent> write) {
    return write.apply(Map.of());
  }

  default List<Domain> domains() {
    return List.of();
  }

  /** False if domains need an agent. */
  default boolean claimDomain(String host, DomainTarget target) {
    return false;
  }

  default void releaseDomain(String host) {}
}
