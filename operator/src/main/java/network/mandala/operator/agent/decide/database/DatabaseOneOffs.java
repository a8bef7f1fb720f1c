package network.mandala.operator.agent.decide.database;

import io.fabric8.kubernetes.api.model.PodSpec;
import java.util.Optional;
import network.mandala.operator.agent.decide.data.OverfullVolumes;
import network.mandala.operator.agent.decide.observed.ObservedDatabases;
import network.mandala.operator.database.DatabaseInput;
import network.mandala.operator.database.DatabaseTools;

/** Decides whether a one-off pod with a database's tools gets the volume of backups. Pure. */
public final class DatabaseOneOffs {

  private DatabaseOneOffs() {}

  /** Empty if its Job must go, to come back without that volume. */
  public static Optional<PodSpec> pod(
      ObservedDatabases observed, DatabaseInput input, String jobName) {
    var backups = input.claims().liveBackups();
    if (backups == null || OverfullVolumes.allowsWrites(observed, backups)) {
      return Optional.of(DatabaseTools.pod(input, backups != null));
    }
    boolean mountsBackups =
        observed.jobs().stream()
            .filter(job -> job.getMetadata().getName().equals(jobName))
            .flatMap(job -> job.getSpec().getTemplate().getSpec().getVolumes().stream())
            .anyMatch(volume -> volume.getPersistentVolumeClaim() != null);
    return mountsBackups ? Optional.empty() : Optional.of(DatabaseTools.pod(input, false));
  }
}
