package network.mandala.bridge.deploy;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.dsl.Resource;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.agent.AgentWriter;

/** Pins releases, reads build logs and deletes agents. */
public final class AgentReleases {
  /** Suffix of the ConfigMap in which the operator keeps the redacted log. */
  private static final String BUILD_LOG = "-build-log";

  private final KubernetesClient client;

  public AgentReleases(KubernetesClient client) {
    this.client = client;
  }

  /** Runs an earlier release, until something is deployed. */
  public void pin(Agent agent, String release) {
    new AgentWriter(client, FieldManager.BRIDGE, agent.getMetadata().getNamespace())
        .rollBack(agent.getMetadata().getName(), release);
  }

  /** Runs what was deployed last. */
  public void unpin(Agent agent) {
    pin(agent, null);
  }

  /** The log of the last finished build; empty if there was none. */
  public Optional<String> buildLog(Agent agent) {
    var kept =
        client
            .configMaps()
            .inNamespace(agent.getMetadata().getNamespace())
            .withName(agent.getMetadata().getName() + BUILD_LOG)
            .get();
    return kept == null || kept.getData() == null
        ? Optional.empty()
        : Optional.ofNullable(kept.getData().get("log"));
  }

  /** Starts deleting the agent with its pods, routes and data. */
  public void delete(Agent agent) {
    resource(agent).delete();
  }

  private Resource<Agent> resource(Agent agent) {
    return client
        .resources(Agent.class)
        .inNamespace(agent.getMetadata().getNamespace())
        .withName(agent.getMetadata().getName());
  }
}
