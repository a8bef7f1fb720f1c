package network.mandala.operator.usage;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.ReadRequests;

/**
 * Answers {@link ResourceAnnotations#COMPARE_VARIABLES}. Neither tenants nor the bridge may read a
 * release's Secret.
 */
record LiveVariables(KubernetesClient client) {

  /** Without a serving release, nothing differs. */
  Map<String, String> answer(Agent agent) {
    var differences =
        loadContent(agent).flatMap(content -> compare(agent, content)).orElseGet(Json::object);
    return Map.of(ReadRequests.variablesKey(agent), differences.toString());
  }

  /** A variable that has become a secret is left out, because its old value may be that secret. */
  static ObjectNode differences(
      Map<String, String> live,
      Set<String> liveSecrets,
      Map<String, String> wanted,
      Set<String> secrets) {
    var differences = Json.object();
    Stream.concat(live.keySet().stream(), wanted.keySet().stream())
        .filter(
            name -> !secrets.contains(name) && !Objects.equals(live.get(name), wanted.get(name)))
        .sorted()
        .forEach(name -> differences.put(name, live.get(name)));
    liveSecrets.stream()
        .filter(name -> !secrets.contains(name))
        .sorted()
        .forEach(name -> differences.put(name, true));
    return differences;
  }

  private Optional<JsonNode> loadContent(Agent agent) {
    var revisions =
        client.apps().controllerRevisions().inNamespace(agent.getMetadata().getNamespace());
    return Optional.ofNullable(agent.getStatus())
        .map(AgentStatus::release)
        .map(release -> revisions.withName(agent.getMetadata().getName() + "-" + release).get())
        .map(revision -> Json.PLAIN.valueToTree(revision.getData()));
  }

  private Optional<ObjectNode> compare(Agent agent, JsonNode content) {
    var spec = agent.getSpec();
    var secrets = new HashSet<>(spec.generatedSecrets());
    secrets.removeAll(spec.env().keySet());
    secrets.addAll(spec.secretEnv().keySet());
    var liveSecrets =
        content
            .path("secretEnv")
            .propertyStream()
            .map(Map.Entry::getKey)
            .collect(Collectors.toSet());
    return loadValues(agent, content.path("envSecret").asText())
        .map(live -> differences(live, liveSecrets, spec.env(), secrets));
  }

  private Optional<Map<String, String>> loadValues(Agent agent, String name) {
    if (name.isEmpty()) {
      return Optional.of(Map.of());
    }
    return Optional.ofNullable(
            client.secrets().inNamespace(agent.getMetadata().getNamespace()).withName(name).get())
        .map(
            secret ->
                secret.getData().entrySet().stream()
                    .collect(
                        Collectors.toMap(Map.Entry::getKey, entry -> decode(entry.getValue()))));
  }

  private static String decode(String value) {
    return new String(Base64.getDecoder().decode(value), StandardCharsets.UTF_8);
  }
}
