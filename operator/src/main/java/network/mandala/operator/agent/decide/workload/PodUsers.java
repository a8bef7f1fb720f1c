package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.ContainerBuilder;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import network.mandala.crds.project.PodSecurity;
import network.mandala.kubernetes.tenant.UserNamespace;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.image.PullPolicy;
import network.mandala.operator.reconcile.NetworkWait;
import network.mandala.operator.reconcile.RestrictedSecurityContext;

/** Who the program of a release runs as, what it may do, and how it may write to its volumes. */
record PodUsers(ReleaseContent content, PodSecurity standard, SharedVolumes shared) {

  /** The group of the images that we build. */
  private static final long GROUP = 65532;

  private static final int FIRST_UNPRIVILEGED_PORT = 1024;

  /** Null leaves the pod the users of its node. */
  Boolean hostUsers() {
    return content.hasUserNamespace() ? Boolean.FALSE : null;
  }

  PodSecurityContext ofPod() {
    var pod =
        RestrictedSecurityContext.pod()
            .withRunAsUser(content.runAsUser())
            .withRunAsGroup(content.runAsGroup());
    if (content.hasUserNamespace() || isSharer()) {
      // What an earlier release or another agent has written belongs to this group.
      pod.withSupplementalGroups(GROUP);
    }
    if (!content.hasUserNamespace() && standard == PodSecurity.RESTRICTED) {
      pod.withRunAsNonRoot(true);
    }
    // A sharer may be the first to mount a new volume, which belongs to root.
    boolean needsGroup = content.hasVolume() || (isSharer() && !shared.haveManagedOwners());
    if (needsGroup && !mayManageOwners()) {
      pod.withFsGroup(GROUP).withFsGroupChangePolicy("OnRootMismatch");
    }
    // Docker and containerd 2 set it by themselves, but CRI-O and containerd 1 do not.
    if (content.hasUserNamespace()
        || content.ports().stream().anyMatch(port -> port < FIRST_UNPRIVILEGED_PORT)) {
      pod.addNewSysctl("net.ipv4.ip_unprivileged_port_start", "0");
    }
    return pod.build();
  }

  SecurityContext ofProgram() {
    return (content.hasUserNamespace()
            ? UserNamespace.container()
            : RestrictedSecurityContext.container())
        .build();
  }

  /**
   * Takes the place of fsGroup: lets any user write to a volume that is still empty.
   *
   * @param image the builder's
   */
  List<Container> initContainers(String image, Container program, List<Volume> volumes) {
    var mounts =
        volumes.stream()
            .filter(volume -> volume.getPersistentVolumeClaim() != null)
            .map(
                volume ->
                    new VolumeMountBuilder()
                        .withName(volume.getName())
                        .withMountPath("/volumes/" + volume.getName())
                        .build())
            .toList();
    if (mounts.isEmpty() || !mayManageOwners()) {
      return List.of();
    }
    return List.of(
        new ContainerBuilder()
            .withName("volumes")
            .withImage(image)
            .withImagePullPolicy(PullPolicy.IF_NOT_PRESENT)
            .withCommand(NetworkWait.PROGRAM, "-open-volumes")
            .withArgs(mounts.stream().map(VolumeMount::getMountPath).toList())
            .withResources(program.getResources())
            .withSecurityContext(
                RestrictedSecurityContext.container()
                    .withRunAsUser(0L)
                    .withReadOnlyRootFilesystem(true)
                    .build())
            .withTerminationMessagePolicy("FallbackToLogsOnError")
            .withVolumeMounts(mounts)
            .build());
  }

  /**
   * If root gives the volume to another group, fsGroup makes the kubelet change the group and the
   * mode of every file at the next start. PostgreSQL and sshd refuse such files. It would do so on
   * the volumes of other agents too.
   */
  private boolean mayManageOwners() {
    return content.hasUserNamespace()
        && (content.runAsUser() == null || content.runAsUser() == 0 || isSharer());
  }

  private boolean isSharer() {
    return !content.filesOrNone().sharedFolders().isEmpty();
  }
}
