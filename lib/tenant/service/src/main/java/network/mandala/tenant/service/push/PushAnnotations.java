package network.mandala.tenant.service.push;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;

/** What a push notes about itself on the Agent. */
public final class PushAnnotations {

  private PushAnnotations() {}

  /** What --port or --no-port said for the image of an agent, which may be null; else empty. */
  public static Optional<List<Integer>> givenPorts(Agent agent) {
    return agent == null || names(agent, ResourceAnnotations.GIVEN_PORTS).isEmpty()
        ? Optional.empty()
        : Optional.of(agent.getSpec().ports());
  }

  /**
   * @param generation of the Agent after the push: what comes later is not by {@code who}
   */
  public static Map<String, String> of(
      String who, long generation, Set<String> variablesOfManifest, Set<String> planned) {
    var annotations =
        new TreeMap<>(
            Map.of(
                ResourceAnnotations.PUSHED_BY,
                who,
                ResourceAnnotations.PUSHED_GENERATION,
                String.valueOf(generation)));
    if (!variablesOfManifest.isEmpty()) {
      annotations.put(
          ResourceAnnotations.MANIFEST_VARIABLES,
          String.join(",", new TreeSet<>(variablesOfManifest)));
    }
    if (!planned.isEmpty()) {
      annotations.put(ResourceAnnotations.PLANNED, String.join(",", new TreeSet<>(planned)));
    }
    return annotations;
  }

  /** Names who made a generation, for a change that is no push. */
  public static Map<String, String> author(String who, long generation) {
    return of(who, generation, Set.of(), Set.of());
  }

  public static Set<String> variablesOfManifest(Agent agent) {
    return names(agent, ResourceAnnotations.MANIFEST_VARIABLES);
  }

  /** Records that these variables now take precedence over the manifest. */
  public static void setByHand(ObjectNode annotations, Set<String> variables) {
    if (annotations.has(ResourceAnnotations.MANIFEST_VARIABLES)) {
      annotations.put(
          ResourceAnnotations.MANIFEST_VARIABLES,
          Arrays.stream(annotations.get(ResourceAnnotations.MANIFEST_VARIABLES).asText().split(","))
              .filter(name -> !variables.contains(name))
              .collect(Collectors.joining(",")));
    }
  }

  public static Set<String> planned(Agent agent) {
    return names(agent, ResourceAnnotations.PLANNED);
  }

  private static Set<String> names(Agent agent, String annotation) {
    var annotations = agent.getMetadata().getAnnotations();
    return Arrays.stream(
            (annotations == null ? "" : annotations.getOrDefault(annotation, "")).split(","))
        .filter(name -> !name.isEmpty())
        .collect(Collectors.toSet());
  }
}
