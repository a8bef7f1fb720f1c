package network.mandala.operator.agent.decide.status;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.ArrayList;
import java.util.Optional;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseBackup;
import network.mandala.crds.agent.Storage;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.agent.decide.observed.Observed;

/** What a tenant should know about volumes, although the agent runs. Pure. */
final class VolumeNotes {
  private VolumeNotes() {}

  /** Empty, or an addition to the Ready message. */
  static String of(Observed observed) {
    var claims =
        observed.volumes().all().stream()
            .filter(claim -> !claim.claim().isMarkedForDeletion())
            .toList();
    var notes = new ArrayList<String>();
    claims.stream()
        .filter(claim -> !claim.isRemoved())
        .forEach(claim -> aboutSize(claim, observed.spec()).ifPresent(notes::add));
    if (claims.stream().anyMatch(AgentClaim::isRemoved)) {
      notes.add("Removed data of this name is kept: see 'mandala data list'.");
    }
    return notes.isEmpty() ? "" : AgentClaim.NOTE + String.join(" ", notes);
  }

  /** Whether a restored claim is being attached, so that the ready pods still have another. */
  static boolean isRestoring(Observed observed) {
    return observed.volumes().all().stream()
        .anyMatch(
            claim ->
                claim.isRequested(AgentClaim.RESTORE)
                    && claim.part().in(observed.spec()).isPresent());
  }

  private static Optional<String> aboutSize(AgentClaim claim, AgentSpec spec) {
    return claim
        .part()
        .in(spec)
        .map(
            part ->
                switch (part) {
                  case Storage storage -> storage.size();
                  case Database database when !claim.holdsBackups() -> database.size();
                  case Database database when database.backup() != null ->
                      mayStillGrow(claim, database.backup()) ? null : database.backup().size();
                  default -> null;
                })
        .map(Quantity::parse)
        .filter(wanted -> wanted.compareTo(claim.size()) != 0)
        .map(
            wanted ->
                "Volume %s has %s, not %s: %s."
                    .formatted(
                        claim.name(),
                        claim.size(),
                        wanted,
                        wanted.compareTo(claim.size()) < 0
                            ? "volumes cannot shrink"
                            : claim
                                .annotation(ObjectAnnotations.GROWTH_FAILURE)
                                .orElse("it has not grown yet")));
  }

  private static boolean mayStillGrow(AgentClaim claim, DatabaseBackup backup) {
    return claim.size().compareTo(Quantity.parse(backup.initialSize())) >= 0
        && claim.size().compareTo(Quantity.parse(backup.size())) < 0
        && claim.annotation(ObjectAnnotations.GROWTH_FAILURE).isEmpty();
  }
}
