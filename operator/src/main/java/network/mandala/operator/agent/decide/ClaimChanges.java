package network.mandala.operator.agent.decide;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.agent.volume.DataPart;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.release.Rollout;
import network.mandala.operator.reconcile.Labels;

/** The annotations that move a claim between use and removal. A null value deletes one. Pure. */
public final class ClaimChanges {
  private static final List<String> OF_REMOVAL =
      List.of(
          ObjectAnnotations.REMOVED_AT,
          ObjectAnnotations.KEPT_UNTIL,
          ObjectAnnotations.RETURNS_TO,
          ObjectAnnotations.REPLACED_BY,
          ObjectAnnotations.REQUEST,
          ObjectAnnotations.DATABASE_STATUS);

  private ClaimChanges() {}

  /** A claim from an earlier release also has an owner to lose. */
  public static boolean needsWrite(AgentClaim claim, Map<String, String> changes) {
    return !claim.claim().isMarkedForDeletion()
        && (!claim.claim().getMetadata().getOwnerReferences().isEmpty()
            || changes.entrySet().stream()
                .anyMatch(
                    it ->
                        !Objects.equals(
                            claim.annotation(it.getKey()).orElse(null), it.getValue())));
  }

  static Map<String, String> inUse(AgentClaim claim, AgentSpec spec) {
    var changes = new HashMap<String, String>();
    OF_REMOVAL.forEach(key -> changes.put(key, null));
    changes.put(ObjectAnnotations.DATA_ID, claim.dataId());
    if (claim.isRequested(AgentClaim.RESTORE)) {
      changes.put(ObjectAnnotations.RESTORED_FROM, claim.removedAt().toString());
    }
    claim
        .part()
        .in(spec)
        .ifPresent(part -> changes.put(ObjectAnnotations.DEFINITION, Serialization.asJson(part)));
    return changes;
  }

  /** For a claim whose agent is gone. */
  public static Map<String, String> orphaned(AgentClaim claim, Duration keepFor, Instant now) {
    var second = now.truncatedTo(ChronoUnit.SECONDS);
    var changes = new HashMap<String, String>();
    changes.put(ObjectAnnotations.REMOVED_AT, second.toString());
    if (claim.annotation(ObjectAnnotations.RETAIN).isEmpty()) {
      changes.put(ObjectAnnotations.KEPT_UNTIL, second.plus(keepFor).toString());
    }
    return changes;
  }

  static Map<String, String> removed(AgentClaim claim, Agent agent, Duration keepFor, Instant now) {
    var changes = orphaned(claim, keepFor, now);
    if (!Labels.annotation(agent, ResourceAnnotations.DISCARDED_CLAIMS)
        .contains(claim.claim().getMetadata().getUid())) {
      changes.put(ObjectAnnotations.RETURNS_TO, agent.getMetadata().getUid());
    }
    if (agent.getStatus() != null) {
      changes.putAll(savedStatus(claim, agent.getStatus().databases()));
    }
    return changes;
  }

  /** A claim of backups keeps the status of its database for its return. */
  static Map<String, String> savedStatus(AgentClaim claim, List<DatabaseStatus> databases) {
    return databases.stream()
        .filter(database -> claim.holdsBackups() && database.name().equals(claim.part().word()))
        .findFirst()
        .map(database -> Map.of(ObjectAnnotations.DATABASE_STATUS, Serialization.asJson(database)))
        .orElse(Map.of());
  }

  /** Only once the release without it is complete: until then, a rollback may need it. */
  static boolean isUnused(AgentClaim claim, Observed observed, AgentPlan plan) {
    if (!(plan instanceof AgentPlan.Run run) || claim.part().in(observed.spec()).isPresent()) {
      return false;
    }
    return claim.part() == DataPart.STORAGE
        ? !run.target().content().hasVolume()
            && Rollout.of(observed, run.target()) == Rollout.COMPLETE
        : run.databases(observed).stream()
            .noneMatch(database -> database.engine().word().equals(claim.part().word()));
  }

  /**
   * Gives a claim that was removed before the end of a block its whole period from then on. Empty
   * if it has that, or had no period, as the data of a preview.
   */
  public static Map<String, String> afterBlock(
      AgentClaim claim, Duration keepFor, Instant unblockedAt) {
    var until = unblockedAt.plus(keepFor);
    return claim.isRemoved()
            && claim.removedAt().isBefore(unblockedAt)
            && claim
                .keptUntil()
                .filter(end -> end.isAfter(claim.removedAt()) && end.isBefore(until))
                .isPresent()
        ? Map.of(ObjectAnnotations.KEPT_UNTIL, until.toString())
        : Map.of();
  }

  public static boolean isDue(AgentClaim claim, Instant now) {
    return claim.isRequested(AgentClaim.PURGE)
        || (claim.isRemoved() && claim.keptUntil().filter(end -> !now.isBefore(end)).isPresent());
  }
}
