package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseBackup;
import network.mandala.operator.agent.observed.Observed;
import network.mandala.operator.reconcile.Labels;

/** A new volume of backups starts small only where it can grow later. */
final class BackupVolumeSizes {

  private static final String IS_DEFAULT = "storageclass.kubernetes.io/is-default-class";

  private BackupVolumeSizes() {}

  /** The desired claims for backups that do not exist yet. */
  static List<AgentClaim> missing(Observed observed, List<HasMetadata> desired) {
    return desired.stream()
        .filter(PersistentVolumeClaim.class::isInstance)
        .map(claim -> new AgentClaim((PersistentVolumeClaim) claim))
        .filter(AgentClaim::holdsBackups)
        .filter(claim -> observed.volumes().find(claim.baseName()).isEmpty())
        .toList();
  }

  /** Changes a desired claim that does not exist yet. */
  static void fitToStorage(KubernetesClient client, Observed observed, AgentClaim claim) {
    if (canExpand(client)) {
      return;
    }
    var backup =
        claim
            .part()
            .in(observed.spec())
            .map(database -> ((Database) database).backup())
            .orElse(DatabaseBackup.standard());
    claim
        .claim()
        .getSpec()
        .getResources()
        .getRequests()
        .put("storage", Quantity.parse(backup.size()));
  }

  private static boolean canExpand(KubernetesClient client) {
    var defaults =
        client.storage().v1().storageClasses().list().getItems().stream()
            .filter(storage -> Labels.annotation(storage, IS_DEFAULT).equals("true"))
            .toList();
    return !defaults.isEmpty()
        && defaults.stream()
            .allMatch(storage -> Boolean.TRUE.equals(storage.getAllowVolumeExpansion()));
  }
}
