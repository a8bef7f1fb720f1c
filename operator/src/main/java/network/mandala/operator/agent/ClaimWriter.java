package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.kubernetes.FieldManager;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.agent.plan.AgentPlan;
import network.mandala.operator.agent.plan.DatabaseWork;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.UserFixableException;

/** Grows an agent's claims, and marks them as removed or in use. It deletes none. */
record ClaimWriter(KubernetesClient client, Duration keepFor) {
  private static final FieldManager MANAGER = new FieldManager(Labels.FIELD_MANAGER);
  private static final Set<Integer> REFUSED = Set.of(403, 422);

  /**
   * Gives desired claims their real sizes, after trying to grow them, so that no size blocks a
   * release.
   */
  void fitSizes(Observed observed, List<HasMetadata> desired) {
    for (var claim : observed.volumes().all()) {
      findDesired(claim, desired)
          .filter(wanted -> wanted.name().equals(claim.name()))
          .ifPresent(
              wanted ->
                  wanted
                      .claim()
                      .getSpec()
                      .getResources()
                      .getRequests()
                      .put("storage", grow(claim, wanted.size())));
    }
  }

  /**
   * Creates a claim for backups. A refusal fails only the backups, so it is noted and not thrown.
   */
  void createForBackups(Observed observed, AgentClaim backups, Consumer<HasMetadata> create) {
    BackupVolumeSizes.fitToStorage(client, observed, backups);
    String refusal = null;
    try {
      create.accept(backups.claim());
    } catch (UserFixableException e) {
      refusal = e.getMessage();
    } catch (KubernetesClientException e) {
      if (!REFUSED.contains(e.getCode())) {
        throw e;
      }
      refusal =
          "the cluster refuses a volume of %s for backups (%s). Lower it with 'mandala agent set %s %s.backup.size=SIZE', purge removed volumes that 'mandala data list' shows, or ask for a higher quota."
              .formatted(
                  backups.size(),
                  String.valueOf(e.getStatus().getMessage()).lines().findFirst().orElse(""),
                  observed.name(),
                  backups.part().path());
    }
    var changes = Collections.singletonMap(ObjectAnnotations.BACKUPS_REFUSAL, refusal);
    observed
        .volumes()
        .find(observed.name() + "-" + backups.part().word())
        .ifPresent(claim -> annotate(claim, changes));
  }

  /** Call before the status forgets a removed database. */
  void markRemoved(Observed observed, AgentPlan plan, List<HasMetadata> desired, Instant now) {
    for (var claim : observed.volumes().all()) {
      var successor =
          findDesired(claim, desired)
              .map(AgentClaim::name)
              .filter(name -> !name.equals(claim.name()));
      if (!claim.isRemoved()
          && (successor.isPresent() || ClaimChanges.isUnused(claim, observed, plan))) {
        var changes = ClaimChanges.removed(claim, observed.agent(), keepFor, now);
        changes.put(ObjectAnnotations.REPLACED_BY, successor.orElse(null));
        if (successor.isEmpty()) {
          // The end of a task may be what allows this removal, and the status does not have it yet.
          changes.putAll(
              ClaimChanges.savedStatus(
                  claim, DatabaseWork.statusesWithResults(observed.databases())));
        }
        annotate(claim, changes);
      } else if (!claim.claim().getMetadata().getOwnerReferences().isEmpty()) {
        annotate(claim, Map.of());
      }
    }
  }

  /**
   * Call after the status shows the rollout: clients wait for a restored claim, and then for that.
   */
  void markInUse(Observed observed, List<HasMetadata> desired) {
    for (var claim : observed.volumes().all()) {
      if (findDesired(claim, desired)
          .filter(wanted -> wanted.name().equals(claim.name()))
          .isPresent()) {
        annotate(claim, ClaimChanges.inUse(claim, observed.spec()));
      }
    }
  }

  /** The data of a preview is not kept. */
  void markAllRemoved(Agent agent, Collection<PersistentVolumeClaim> claims, Instant now) {
    claims.stream()
        .map(AgentClaim::new)
        .filter(claim -> !claim.isRemoved())
        .forEach(
            claim ->
                annotate(
                    claim,
                    ClaimChanges.removed(
                        claim,
                        agent,
                        Labels.label(agent, LabelKeys.PREVIEW).isEmpty() ? keepFor : Duration.ZERO,
                        now)));
  }

  /**
   * Also drops the owner of a claim from an earlier release, with which Kubernetes would delete it.
   */
  void annotate(AgentClaim claim, Map<String, String> changes) {
    boolean unchanged =
        claim.claim().getMetadata().getOwnerReferences().isEmpty()
            && changes.entrySet().stream()
                .allMatch(
                    change ->
                        claim
                            .annotation(change.getKey())
                            .equals(Optional.ofNullable(change.getValue())));
    if (!unchanged && !claim.claim().isMarkedForDeletion()) {
      MANAGER.merge(
          client.resource(claim.claim()),
          Map.of("metadata", Map.of("annotations", changes, "ownerReferences", List.of())));
    }
  }

  /** Fails with 409 if the claim has changed since it was read, as by a restore. */
  void annotateIfUnchanged(AgentClaim claim, Map<String, String> changes) {
    var version = claim.claim().getMetadata().getResourceVersion();
    MANAGER.merge(
        client.resource(claim.claim()),
        Map.of("metadata", Map.of("annotations", changes, "resourceVersion", version)));
  }

  private Quantity grow(AgentClaim claim, Quantity wanted) {
    var size = claim.size();
    String failure = null;
    // Kubernetes resizes only a claim that is bound, which it is once its first pod has a node.
    if (wanted.compareTo(size) > 0 && !(claim.holdsBackups() && claim.isUnbound())) {
      try {
        MANAGER.merge(
            client.resource(claim.claim()),
            Map.of(
                "spec",
                Map.of("resources", Map.of("requests", Map.of("storage", wanted.toString())))));
        size = wanted;
      } catch (KubernetesClientException e) {
        if (!REFUSED.contains(e.getCode())) {
          throw e;
        }
        var why = String.valueOf(e.getStatus().getMessage());
        failure =
            why.contains("must support resize")
                ? "the provider's storage cannot expand volumes"
                : why.lines().findFirst().orElse("");
      }
    }
    annotate(claim, Collections.singletonMap(ObjectAnnotations.GROWTH_FAILURE, failure));
    return size;
  }

  /** The desired claim for the same purpose. */
  private static Optional<AgentClaim> findDesired(AgentClaim claim, List<HasMetadata> desired) {
    return desired.stream()
        .filter(PersistentVolumeClaim.class::isInstance)
        .map(wanted -> new AgentClaim((PersistentVolumeClaim) wanted))
        .filter(wanted -> wanted.baseName().equals(claim.baseName()))
        .findFirst();
  }
}
