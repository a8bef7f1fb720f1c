package network.mandala.tenant.service.loss;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.Scaling;
import network.mandala.http.Json;
import network.mandala.tenant.api.EndedPods;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.settings.SettingChange;

/** Foresees whose pods an operation can end. Pure. */
final class PodLoss {
  private PodLoss() {}

  /** Asks for the project's agents only if the answer depends on them. */
  static List<String> agents(EndedPods ended, JsonNode request, Supplier<List<Agent>> all) {
    var name = request.path("agent").asText();
    return switch (ended) {
      case NONE -> List.of();
      case ALL -> List.of(name);
      case WITH_SERVICES ->
          Stream.concat(
                  Stream.of(name),
                  Applications.servicesOf(name, all.get()).stream().map(PodLoss::name))
              .toList();
      case BY_EGRESS -> {
        var agents = all.get();
        yield agents(EndedPods.WITH_SERVICES, request, () -> agents).stream()
            .flatMap(
                each ->
                    onlyIf(each, agents, agent -> endsByEgress(agent, request.path("choice")))
                        .stream())
            .toList();
      }
      case BY_COUNT -> onlyIf(name, all.get(), agent -> shrinks(agent, scaled(agent, request)));
      case BY_FIELD -> onlyIf(name, all.get(), agent -> endsBySetting(agent, request));
    };
  }

  private static List<String> onlyIf(String name, List<Agent> all, Predicate<Agent> ends) {
    return all.stream()
        .filter(agent -> name(agent).equals(name) && ends.test(agent))
        .map(PodLoss::name)
        .toList();
  }

  private static boolean endsByEgress(Agent agent, JsonNode choice) {
    return agent.getSpec().egress() == null
        || choice.path("open").asBoolean()
        || !choice.path("secrets").isEmpty()
        || !choice.path("revealSecrets").isEmpty();
  }

  private static Scaling scaled(Agent agent, JsonNode request) {
    var before = agent.getSpec().scaling();
    return new Scaling(
        request.path("min").asInt(before.min()),
        request.path("max").asInt(before.max()),
        request.has("replicas") ? request.get("replicas").asInt() : null,
        before.targetCPU(),
        before.targetMemory(),
        before.sleep());
  }

  private static boolean endsBySetting(Agent agent, JsonNode request) {
    var values =
        request
            .path("values")
            .propertyStream()
            .collect(Collectors.toMap(Map.Entry::getKey, value -> value.getValue().asText()));
    var unset =
        request.path("unset").valueStream().map(JsonNode::asText).collect(Collectors.toSet());
    var files = request.path("files").propertyStream().map(Map.Entry::getKey);
    try {
      var change = SettingChange.of(agent, values, Map.of(), unset);
      return Stream.concat(change.paths().stream(), files).anyMatch(SettingChange::makesRelease)
          || shrinks(
              agent, Json.PLAIN.convertValue(change.after().spec(), AgentSpec.class).scaling());
    } catch (TenantError | IllegalArgumentException e) {
      // A newer provider may know the field.
      return true;
    }
  }

  /** Whether a running pod has to end, or may now end by load or sleep. */
  private static boolean shrinks(Agent agent, Scaling after) {
    var before = agent.getSpec().scaling();
    int pods = Optional.ofNullable(agent.getStatus()).map(AgentStatus::replicas).orElse(0);
    boolean hasOtherTarget =
        !before.targetCPU().equals(after.targetCPU())
            || !Objects.equals(before.targetMemory(), after.targetMemory());
    if (after.replicas() != null) {
      return after.replicas() < pods;
    }
    boolean wasFixed = before.replicas() != null;
    return after.max() < pods
        || (after.min() < pods && (wasFixed || after.min() < before.min() || hasOtherTarget))
        || (after.sleep() != null
            && pods > 0
            && (wasFixed || !after.sleep().equals(before.sleep())));
  }

  private static String name(Agent agent) {
    return agent.getMetadata().getName();
  }
}
