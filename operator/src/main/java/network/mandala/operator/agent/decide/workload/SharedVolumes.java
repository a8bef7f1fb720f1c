package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Affinity;
import io.fabric8.kubernetes.api.model.AffinityBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Map;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.agent.decide.release.ReleaseContent;

/**
 * What {@code spec.sharedFolders} adds to the pods of sharers and owners.
 *
 * <p>They have one label and an affinity to it, because a claim is attached to one node and any of
 * them may start first. A label for each volume would not do, because a pod with several terms
 * follows only pods that match them all.
 *
 * @param claims the names of other agents' claims, by owner
 * @param group the same for all pods that must share a node; empty: this one need not
 * @param haveManagedOwners whether fsGroup would harm the files on one of those claims
 */
public record SharedVolumes(Map<String, String> claims, String group, boolean haveManagedOwners) {
  private static final String PREFIX = "shared-";

  boolean isInGroup() {
    return !group.isEmpty();
  }

  Map<String, String> labels() {
    return isInGroup() ? Map.of(LabelKeys.VOLUME_GROUP, group) : Map.of();
  }

  /**
   * The scheduler waives a term that only the pod itself matches. So the first pod of a group goes
   * anywhere, whichever agent it belongs to, and the others follow.
   */
  Affinity affinity() {
    return new AffinityBuilder()
        .withNewPodAffinity()
        .addNewRequiredDuringSchedulingIgnoredDuringExecution()
        .withTopologyKey("kubernetes.io/hostname")
        .withNewLabelSelector()
        .withMatchLabels(labels())
        .endLabelSelector()
        .endRequiredDuringSchedulingIgnoredDuringExecution()
        .endPodAffinity()
        .build();
  }

  List<Volume> volumes() {
    return claims.entrySet().stream()
        .map(
            claim ->
                new VolumeBuilder()
                    .withName(PREFIX + claim.getKey())
                    .withNewPersistentVolumeClaim()
                    .withClaimName(claim.getValue())
                    .endPersistentVolumeClaim()
                    .build())
        .toList();
  }

  /** A shared folder takes the place of an earlier mount at its path, such as /tmp. */
  static void addMounts(ReleaseContent content, List<VolumeMount> mounts) {
    for (var folder : content.filesOrNone().sharedFolders()) {
      mounts.removeIf(mount -> mount.getMountPath().equals(folder.path()));
      mounts.add(
          new VolumeMountBuilder()
              .withName(PREFIX + folder.agent())
              .withMountPath(folder.path())
              .withSubPath(folder.subPath().isEmpty() ? null : folder.subPath())
              .withReadOnly(folder.readOnly() ? true : null)
              .build());
    }
  }
}
