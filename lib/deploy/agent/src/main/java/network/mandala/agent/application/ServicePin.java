package network.mandala.agent.application;

import static network.mandala.agent.application.AgentFacts.annotation;
import static network.mandala.agent.application.AgentFacts.name;

import java.util.Collections;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import org.jspecify.annotations.Nullable;

/**
 * A change of a service's {@code spec.release}, by which it follows its main agent. Pure.
 *
 * @param release null: it runs its newest again
 */
public record ServicePin(@Nullable String release) {

  /** Empty if the service is as it should be. */
  public static Optional<ServicePin> due(Agent service, Agent main) {
    if (hasOwnPin(service)) {
      return Optional.empty();
    }
    var pinned = service.getSpec().release();
    var wanted =
        main.getSpec().release() == null
            ? awaitsPush(service, main) ? pinned : null
            : switch (Pairing.of(service, main)) {
              case Pairing.Together(var id) -> id;
              case Pairing.Unknown(var id) -> pinned == null ? id : pinned;
              case Pairing.Absent _, Pairing.Free _ -> null;
            };
    return Objects.equals(wanted, pinned)
            && annotation(service, ResourceAnnotations.ROLLED_BACK_WITH_MAIN)
                .equals(Objects.requireNonNullElse(wanted, ""))
        ? Optional.empty()
        : Optional.of(new ServicePin(wanted));
  }

  /** Whether a person has rolled back this service alone. */
  public static boolean hasOwnPin(Agent service) {
    var pinned = service.getSpec().release();
    return pinned != null
        && !pinned.equals(annotation(service, ResourceAnnotations.ROLLED_BACK_WITH_MAIN));
  }

  /** A merge patch, which fails if the service has changed since it was read. */
  public Map<String, Object> patch(Agent service) {
    var metadata =
        Map.of(
            "resourceVersion",
            service.getMetadata().getResourceVersion(),
            "annotations",
            Collections.singletonMap(ResourceAnnotations.ROLLED_BACK_WITH_MAIN, release));
    return Map.of("metadata", metadata, "spec", Collections.singletonMap("release", release));
  }

  /**
   * A push frees the main agent first. Until it arrives here, the newest release is the bad one.
   */
  private static boolean awaitsPush(Agent service, Agent main) {
    return ApplicationVersion.of(main)
        .filter(version -> version.agents().contains(name(service)))
        .filter(version -> !ApplicationVersion.of(service).equals(Optional.of(version)))
        .isPresent();
  }
}
