package network.mandala.tenant.service;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.EnvVar;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.PodLabels;
import network.mandala.crds.agent.Release;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.http.Json;
import network.mandala.kubernetes.tenant.ReadRequests;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.PendingVariable;
import network.mandala.tenant.api.view.Variable;

/** Reads the variables that a release has beside those of the spec, or in their place. */
record ReleaseVariables(Scope scope) {

  List<Variable> provided(String name) {
    var agent = scope.agent(name);
    var releases = agent.getStatus() == null ? List.<Release>of() : agent.getStatus().releases();
    if (releases.isEmpty()) {
      return List.of();
    }
    var release = Optional.ofNullable(agent.getStatus().release()).orElse(releases.getFirst().id());
    var contents = new TreeMap<String, JsonNode>();
    scope
        .client()
        .apps()
        .controllerRevisions()
        .inNamespace(scope.namespace())
        .withLabel(LabelKeys.AGENT, name)
        .list()
        .getItems()
        .forEach(
            revision ->
                contents.put(
                    revision.getMetadata().getName(), Json.PLAIN.valueToTree(revision.getData())));
    var ofPod =
        scope.pods(name).stream()
            .filter(
                pod ->
                    PodLabels.COMPONENT_AGENT.equals(
                        pod.getMetadata().getLabels().get(LabelKeys.COMPONENT)))
            .filter(pod -> !pod.isMarkedForDeletion())
            .limit(1)
            .flatMap(pod -> pod.getSpec().getContainers().getFirst().getEnv().stream())
            // The pod may be of any release. Its references hold the tenant's text, which viewers
            // may not read.
            .filter(
                variable ->
                    contents.values().stream()
                        .noneMatch(
                            content -> content.at("/connections/values").has(variable.getName())));
    var spec = agent.getSpec();
    var generated =
        spec.generatedSecrets().stream()
            .filter(
                secret -> !spec.env().containsKey(secret) && !spec.secretEnv().containsKey(secret));
    return provided(
        contents.getOrDefault(name + "-" + release, Json.object()),
        generated.toList(),
        ofPod.toList());
  }

  /**
   * @param content of the release's revision, which also a sleeping agent has
   * @param ofPod empty if no pod runs
   */
  static List<Variable> provided(JsonNode content, List<String> generated, List<EnvVar> ofPod) {
    var values = new TreeMap<String, String>();
    generated.forEach(name -> values.put(name, null));
    Stream.concat(
            content.path("databases").findValues("variables").stream(),
            Stream.of(content.path("models")))
        .flatMap(JsonNode::valueStream)
        .forEach(name -> values.put(name.asText(), null));
    ofPod.stream()
        .filter(variable -> variable.getValue() != null)
        .forEach(variable -> values.put(variable.getName(), variable.getValue()));
    content
        .path("ports")
        .valueStream()
        .findFirst()
        .ifPresent(port -> values.put("PORT", port.asText()));
    return values.entrySet().stream()
        .map(entry -> new Variable(entry.getKey(), entry.getValue() == null, entry.getValue()))
        .toList();
  }

  List<PendingVariable> pending(String name) {
    return findAnswer(scope.agent(name))
        .or(() -> ask(name))
        .orElseThrow(
            () ->
                new TenantError(
                    ErrorCode.UNAVAILABLE,
                    "the live variables of agent %s are not known yet: try again".formatted(name)))
        .propertyStream()
        .map(
            entry ->
                new PendingVariable(
                    entry.getKey(), entry.getValue().textValue(), entry.getValue().booleanValue()))
        .toList();
  }

  private Optional<JsonNode> ask(String name) {
    var asked =
        scope.annotate(
            scope.agent(name),
            Map.of(ResourceAnnotations.COMPARE_VARIABLES, scope.clock().instant().toString()));
    return Scope.poll(() -> findAnswer(asked));
  }

  private Optional<JsonNode> findAnswer(Agent agent) {
    var answers =
        scope
            .resource(ConfigMap.class, ReadRequests.metricsName(agent.getMetadata().getName()))
            .get();
    var text = answers == null ? null : answers.getData().get(ReadRequests.variablesKey(agent));
    try {
      return text == null ? Optional.empty() : Optional.of(Json.PLAIN.readTree(text));
    } catch (JsonProcessingException editedByTheTenant) {
      return Optional.empty();
    }
  }
}
