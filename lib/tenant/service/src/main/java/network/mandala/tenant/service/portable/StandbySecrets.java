package network.mandala.tenant.service.portable;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.agent.Agent;
import network.mandala.http.Json;
import network.mandala.tenant.api.archive.ArchivedAgent;
import network.mandala.tenant.api.archive.ArchivedSecrets;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/**
 * The generated secrets of an agent never change, so a standby gets the archive's as given ones.
 * But no reference leads to another agent's given secret, so a shared one stays generated. Pure.
 *
 * @param present the project's agents
 * @param archived the archive's agents, with the names that they get
 */
public record StandbySecrets(List<Agent> present, List<ArchivedAgent> archived) {

  /** The generated secrets that another agent refers to. None if the agent is new. */
  public Map<String, String> sharedBy(ArchivedAgent agent) {
    if (find(agent).isEmpty()) {
      return new TreeMap<>();
    }
    var others = new TreeMap<String, JsonNode>();
    present.forEach(
        it -> others.put(it.getMetadata().getName(), Json.PLAIN.valueToTree(it.getSpec())));
    archived.forEach(it -> others.put(it.name(), it.spec()));
    others.remove(agent.name());
    // On the way back from a standby, a secret that is generated here comes as a given one.
    var here = find(agent).orElseThrow().getSpec();
    var names = agent.spec().path("generatedSecrets").valueStream().map(JsonNode::asText).toList();
    var shared = new TreeMap<>(agent.secrets().given());
    shared.keySet().retainAll(names);
    shared.keySet().retainAll(here.generatedSecrets());
    shared.keySet().removeAll(here.secretEnv().keySet());
    shared.putAll(agent.secrets().generated());
    shared
        .keySet()
        .removeIf(
            secret ->
                others.values().stream()
                    .noneMatch(spec -> Renaming.refersTo(spec, agent.name(), secret)));
    return shared;
  }

  /**
   * Refuses a standby that cannot take a shared secret.
   *
   * @param values the secrets that the standby has now
   */
  public void requireSame(ArchivedAgent agent, Map<String, String> values) {
    sharedBy(agent)
        .forEach(
            (secret, value) -> {
              if (find(agent).orElseThrow().getSpec().secretEnv().containsKey(secret)
                  || !value.equals(values.getOrDefault(secret, value))) {
                throw new TenantError(
                    ErrorCode.CONFLICT,
                    "agent %s has its own value of the generated secret %s, which cannot be replaced because another agent refers to it: import with another --name, and move the domains there"
                        .formatted(agent.name(), secret));
              }
            });
  }

  /** The agent with its secrets as the project is to get them. */
  public ArchivedAgent apply(ArchivedAgent agent) {
    if (find(agent).isEmpty()) {
      return agent;
    }
    var secrets = agent.secrets();
    var shared = sharedBy(agent);
    var given = new TreeMap<>(secrets.generated());
    given.putAll(secrets.given());
    given.entrySet().removeAll(shared.entrySet());
    return agent.with(new ArchivedSecrets(given, shared, secrets.build(), secrets.missing()));
  }

  private Optional<Agent> find(ArchivedAgent agent) {
    return present.stream()
        .filter(it -> it.getMetadata().getName().equals(agent.name()))
        .findFirst();
  }
}
