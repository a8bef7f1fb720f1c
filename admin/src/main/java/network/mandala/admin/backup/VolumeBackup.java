package network.mandala.admin.backup;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodSpec;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import network.mandala.admin.backup.BackupManifest.Volume;
import network.mandala.cli.console.Failure;

/**
 * Copies the files of tenants' volumes while their programs run. A copy during which no file
 * changed equals a snapshot, from which a database recovers as after a crash.
 *
 * @param image has a shell, GNU tar, find and gzip
 */
record VolumeBackup(KubernetesClient client, String image, BackupFolder folder) {
  private static final long DEFAULT_USER = 65532;
  private static final int ATTEMPTS = 3;
  private static final int CHANGED = 75;

  /** Tar exits with 1 when a file changed while it was read. */
  private static final String PACK =
      """
      cd %s || exit
      state() { find . -path ./lost+found -prune -o -printf '%%p %%s %%C@\\n' | cksum; }
      before=$(state)
      tar --create --sparse --exclude=./lost+found --use-compress-program='gzip -1' . || [ $? = 1 ] || exit 2
      [ "$(state)" = "$before" ] || exit %d
      """
          .formatted(VolumePod.MOUNT, CHANGED);

  private static final String UNPACK =
      "tar --extract --gzip --preserve-permissions --strip-components=1 --directory "
          + VolumePod.MOUNT;

  /** A volume that cannot be copied is reported, so that one tenant cannot prevent a backup. */
  Volume save(String namespace, String claim) throws IOException, InterruptedException {
    var mounting = mountingPods(client, namespace, claim);
    long user = user(namespace, claim, mounting);
    var file = folder.file(new Volume(namespace, claim, user, true, "").path());
    Files.createDirectories(file.getParent());
    var node = nodeOf(mounting);
    try (var pod =
        start(VolumePod.desired(namespace, claim, image, user, node, VolumePod.Access.READ))) {
      for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
        try (var out = Files.newOutputStream(file)) {
          if (pod.run(PACK, InputStream.nullInputStream(), out, CHANGED) == 0) {
            return new Volume(namespace, claim, user, true, "");
          }
        }
      }
      return new Volume(
          namespace,
          claim,
          user,
          true,
          "changed while it was copied, so its files may not fit together");
    } catch (KubernetesClientException | Failure e) {
      Files.deleteIfExists(file);
      return new Volume(namespace, claim, user, false, "was not copied: " + e.getMessage());
    }
  }

  void restore(Volume volume) throws IOException, InterruptedException {
    client.pods().inNamespace(volume.namespace()).withLabel(VolumePod.LABEL).delete();
    var desired =
        VolumePod.desired(
            volume.namespace(), volume.claim(), image, volume.user(), null, VolumePod.Access.WRITE);
    try (var pod = start(desired);
        var in = Files.newInputStream(folder.file(volume.path()))) {
      pod.run(UNPACK, in, OutputStream.nullOutputStream(), 0);
    }
  }

  /** First deletes the pods of killed backups, which would keep a claim from being deleted. */
  private HelperPod start(Pod desired) {
    client
        .pods()
        .inNamespace(desired.getMetadata().getNamespace())
        .withLabel(VolumePod.LABEL)
        .withField("status.phase", "Succeeded")
        .list()
        .getItems()
        .forEach(pod -> client.resource(pod).delete());
    return HelperPod.start(client, desired);
  }

  /** Null if none has one. */
  static String nodeOf(List<PodSpec> pods) {
    return pods.stream()
        .map(PodSpec::getNodeName)
        .filter(Objects::nonNull)
        .findFirst()
        .orElse(null);
  }

  static List<PodSpec> mountingPods(KubernetesClient client, String namespace, String claim) {
    return client
        .pods()
        .inNamespace(namespace)
        .withField("status.phase", "Running")
        .list()
        .getItems()
        .stream()
        .map(Pod::getSpec)
        .filter(pod -> mounts(pod, claim))
        .toList();
  }

  /** A sleeping or scheduled agent has no pod, but a template for one. */
  private long user(String namespace, String claim, List<PodSpec> running) {
    var deployments =
        client.apps().deployments().inNamespace(namespace).list().getItems().stream()
            .map(deployment -> deployment.getSpec().getTemplate().getSpec());
    var schedules =
        client.batch().v1().cronjobs().inNamespace(namespace).list().getItems().stream()
            .map(cron -> cron.getSpec().getJobTemplate().getSpec().getTemplate().getSpec());
    return Stream.concat(running.stream(), Stream.concat(deployments, schedules))
        .filter(pod -> mounts(pod, claim) && pod.getSecurityContext() != null)
        .map(pod -> pod.getSecurityContext().getRunAsUser())
        .filter(user -> user != null && user != 0)
        .findFirst()
        .orElse(DEFAULT_USER);
  }

  private static boolean mounts(PodSpec pod, String claim) {
    return pod.getVolumes().stream()
        .map(volume -> volume.getPersistentVolumeClaim())
        .anyMatch(source -> source != null && source.getClaimName().equals(claim));
  }
}
