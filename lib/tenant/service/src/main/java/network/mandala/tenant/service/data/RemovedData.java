package network.mandala.tenant.service.data;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.kubernetes.FieldManager;
import network.mandala.kubernetes.admission.Rejection;
import network.mandala.kubernetes.tenant.OneOff;
import network.mandala.tenant.api.Volumes;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.api.view.RemovedVolume;

/** Lists, restores and purges a project's removed volumes, with a tenant's rights. */
public record RemovedData(
    KubernetesClient client, FieldManager manager, String namespace, Clock clock)
    implements Volumes {

  /** An operator that restarts may take this long to mark the claims of one removal. */
  private static final Duration ONE_REMOVAL = Duration.ofMinutes(2);

  private static final int INVALID = 422;

  @Override
  public List<RemovedVolume> list() {
    return views(removed());
  }

  /**
   * Gives volumes back to the agent, or to the next one of its name. Those that they replace are
   * kept as removed ones.
   *
   * @param names empty for those of the last removal
   */
  @Override
  public List<RemovedVolume> restore(String agent, Set<String> names) {
    requireNoCopy(agent);
    var found = get(agent, names);
    var chosen = names.isEmpty() ? lastRemoval(found, lastUndoneRemoval(agent)) : found;
    if (chosen.isEmpty()) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the data of agent %s is restored already; to undo that, name volumes from 'mandala data list'"
              .formatted(agent));
    }
    if (chosen.stream().map(AgentClaim::baseName).distinct().count() < chosen.size()) {
      throw new TenantError(
          ErrorCode.CONFLICT, "two of these volumes would take the same place: name only one");
    }
    var requested = request(chosen, AgentClaim.RESTORE);
    chosen.forEach(this::declare);
    return requested;
  }

  /**
   * Deletes volumes for good.
   *
   * @param names empty for all of the agent's removed ones but those that wait to be restored
   */
  @Override
  public List<RemovedVolume> purge(String agent, Set<String> names) {
    var chosen =
        get(agent, names).stream()
            .filter(claim -> !names.isEmpty() || !claim.isRequested(AgentClaim.RESTORE))
            .toList();
    if (chosen.isEmpty()) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the removed data of agent %s waits to be restored; to delete it anyway, name volumes from 'mandala data list'"
              .formatted(agent));
    }
    return request(chosen, AgentClaim.PURGE);
  }

  /** The pod that copies a volume would go on reading the one that a restore replaces. */
  private void requireNoCopy(String name) {
    var agent = client.resources(Agent.class).inNamespace(namespace).withName(name).get();
    MoveGuard.requireNotMoved(agent);
    if (agent != null && OneOff.copiesData(agent, clock.instant())) {
      throw new TenantError(
          ErrorCode.CONFLICT,
          "the data of agent %s is being copied by a move, an export or an import: try again when that has ended"
              .formatted(name));
    }
  }

  /**
   * Empty if a restore has caused or undone the last removal, so that repeating one does not undo
   * it.
   */
  private static List<AgentClaim> lastRemoval(List<AgentClaim> newestFirst, Instant undone) {
    var since = newestFirst.getFirst().removedAt().minus(ONE_REMOVAL);
    var places = new HashSet<String>();
    return newestFirst.stream()
        .filter(claim -> claim.removedAt().isAfter(since) && places.add(claim.baseName()))
        .filter(claim -> claim.annotation(ObjectAnnotations.REPLACED_BY).isEmpty())
        .filter(claim -> !claim.removedAt().isBefore(undone))
        .toList();
  }

  private Instant lastUndoneRemoval(String agent) {
    return AgentClaim.load(client, namespace).stream()
        .filter(claim -> claim.agent().equals(agent))
        .flatMap(claim -> claim.restoredFrom().stream())
        .max(Comparator.naturalOrder())
        .orElse(Instant.EPOCH);
  }

  private void declare(AgentClaim claim) {
    var resource = client.resources(Agent.class).inNamespace(namespace).withName(claim.agent());
    var agent = resource.get();
    var part = claim.part();
    if (agent == null || agent.isMarkedForDeletion() || part.in(agent.getSpec()).isPresent()) {
      return;
    }
    var definition =
        claim
            .annotation(ObjectAnnotations.DEFINITION)
            .<Object>map(json -> Serialization.unmarshal(json, Map.class))
            .orElseGet(() -> Map.of("size", claim.size().toString()));
    try {
      part.restoreManager()
          .apply(client, Agent.class, namespace, claim.agent(), part.spec(definition));
    } catch (KubernetesClientException e) {
      if (e.getCode() != INVALID && Rejection.messageOf(e).isEmpty()) {
        throw e;
      }
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s cannot use %s as it is now: %s"
              .formatted(claim.agent(), claim.name(), e.getStatus().getMessage()));
    }
    if (agent.getSpec().release() != null) {
      // The pinned release does not use this part.
      manager.merge(resource, Map.of("spec", Collections.singletonMap("release", null)));
    }
  }

  private List<RemovedVolume> request(List<AgentClaim> claims, String request) {
    Map<String, Object> patch =
        Map.of("metadata", Map.of("annotations", Map.of(ObjectAnnotations.REQUEST, request)));
    return views(
        claims.stream()
            .map(claim -> new AgentClaim(manager.merge(client.resource(claim.claim()), patch)))
            .toList());
  }

  private List<AgentClaim> get(String agent, Set<String> names) {
    var found =
        removed().stream()
            .filter(claim -> claim.agent().equals(agent))
            .filter(claim -> names.isEmpty() || names.contains(claim.name()))
            .toList();
    if (found.isEmpty() || found.size() < names.size()) {
      var missing = new TreeSet<>(names);
      found.forEach(claim -> missing.remove(claim.name()));
      throw new TenantError(
          ErrorCode.CONFLICT,
          "agent %s has no removed %s: see 'mandala data list'"
              .formatted(agent, names.isEmpty() ? "data" : "volume " + String.join(", ", missing)));
    }
    return found;
  }

  private List<AgentClaim> removed() {
    return AgentClaim.load(client, namespace).stream()
        .filter(AgentClaim::isRemoved)
        .sorted(
            Comparator.comparing(AgentClaim::removedAt).reversed().thenComparing(AgentClaim::name))
        .toList();
  }

  private static List<RemovedVolume> views(List<AgentClaim> claims) {
    return claims.stream().map(RemovedData::view).toList();
  }

  private static RemovedVolume view(AgentClaim claim) {
    var content = claim.part() == DataPart.STORAGE ? "files" : claim.part().word();
    return new RemovedVolume(
        claim.agent(),
        claim.name(),
        claim.holdsBackups() ? content + " backups" : content,
        claim.size().toString(),
        claim.removedAt().toString(),
        claim.keptUntil().map(Instant::toString).orElse(null),
        claim.annotation(ObjectAnnotations.REQUEST).orElse(null));
  }
}
