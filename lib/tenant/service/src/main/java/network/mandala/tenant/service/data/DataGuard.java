package network.mandala.tenant.service.data;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.kubernetes.FieldManager;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Keeps a push from dropping a volume or database by omission. */
public record DataGuard(KubernetesClient client, FieldManager manager, String namespace) {

  /** What the author of a push wants for data that its spec lacks. */
  public enum Intent {
    KEEP,
    DELETE,
    /** From a client that has no way to say it. */
    UNSTATED
  }

  /**
   * Call before the update is written.
   *
   * @return a note for the tenant, if the push drops something
   * @throws TenantError if it would drop what is to be kept
   */
  public Optional<String> admit(String name, AgentUpdate update, Intent intent) {
    var agent = update.before();
    var dropped = update.dropped();
    if (dropped.isEmpty()) {
      return Optional.empty();
    }

    if (intent == Intent.KEEP) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "this push is refused, because agent %s would lose %s. Declare what it needs in agent-manifest.json, or push with --delete-data"
              .formatted(name, loss(agent, dropped)));
    }
    if (intent == Intent.DELETE) {
      // A push that is refused must not mark any data as discarded.
      new AgentWriter(client, manager, namespace).dryRun(name, update);
      manager.merge(
          client.resource(agent),
          Map.of("metadata", Map.of("annotations", discarded(agent, dropped))));
    }
    return Optional.of(note(agent, dropped));
  }

  /** Completes "the agent loses". */
  public static String loss(Agent agent, List<DataPart> parts) {
    return parts.stream()
        .map(part -> part.describe(agent.getSpec()))
        .collect(Collectors.joining(" and "));
  }

  public static String note(Agent agent, List<DataPart> parts) {
    return "agent %s loses %s; 'mandala data list' shows until when that can be undone"
        .formatted(agent.getMetadata().getName(), loss(agent, parts));
  }

  /** The annotation that tells the operator that these parts go on purpose. */
  public Map<String, String> discarded(Agent agent, List<DataPart> parts) {
    var uids =
        AgentClaim.load(client, namespace).stream()
            .filter(
                claim ->
                    claim.agent().equals(agent.getMetadata().getName())
                        && parts.contains(claim.part()))
            .map(claim -> claim.claim().getMetadata().getUid())
            .collect(Collectors.joining(","));
    return Map.of(ResourceAnnotations.DISCARDED_CLAIMS, uids);
  }
}
