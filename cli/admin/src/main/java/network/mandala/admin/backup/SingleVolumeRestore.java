package network.mandala.admin.backup;

import io.fabric8.kubernetes.api.model.Pod;
import java.io.IOException;
import java.io.OutputStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import network.mandala.admin.backup.BackupManifest.Volume;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.crds.project.Namespaces;
import network.mandala.kubernetes.FieldManager;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.text.PlainText;

/**
 * Replaces the data of one volume or database in a running installation. Its agents must be
 * suspended, so that none starts on half of its data if this is interrupted.
 */
record SingleVolumeRestore(Installation target, BackupFolder folder, Console console) {
  private static final Duration STOP = Duration.ofMinutes(5);

  /**
   * Returns the notes that it has printed.
   *
   * @param name NAMESPACE/CLAIM
   */
  List<String> restoreAlone(String name, ConfirmOption confirm)
      throws IOException, InterruptedException {
    var manifest = folder.readManifest();
    var volume = getSaved(manifest, name);
    var project = Namespaces.projectOf(volume.namespace()).orElseThrow();
    if (new SavedResources(folder).loadDeletedProjects(target.client()).contains(project)) {
      throw refusal("project %s was deleted after the backup".formatted(project));
    }
    var agents = requireSuspended(getClaim(volume), project);
    warnOfFlaws(volume);
    confirm.requireExplicit(
        "the present data of %s, to restore its copy of %s"
            .formatted(name, manifest.timeOf(volume)));
    requireWholeCopy(volume);
    awaitUnmounted(volume);
    // The data may be older than the release, so its release command must run again.
    FieldManager.CLI.annotate(
        target
            .client()
            .persistentVolumeClaims()
            .inNamespace(volume.namespace())
            .withName(volume.claim()),
        Map.of(ObjectAnnotations.DATA_ID, UUID.randomUUID().toString()));
    console.progress("restoring volume " + name);
    var notes = new ArrayList<String>();
    notes.add("lost is all that was written to it after " + manifest.timeOf(volume));
    if (!volume.problem().isEmpty()) {
      notes.add("when it was saved, it " + volume.problem());
    }
    if (!target.volumeRestore(folder).replace(volume, target.hasUserNamespaces())) {
      notes.add("all its files now belong to user " + volume.user());
    }
    agents.forEach(
        agent -> notes.add("next, run 'mandala agent resume %s -p %s'".formatted(agent, project)));
    notes.forEach(note -> console.progress("Note: " + PlainText.line(note)));
    return notes;
  }

  /** Before 0.2.0, a copy could lack its end, and its checksum was taken of what had arrived. */
  private void requireWholeCopy(Volume volume) {
    try (var in = folder.readCompressed(volume.path())) {
      in.transferTo(OutputStream.nullOutputStream());
    } catch (IOException e) {
      throw refusal(
          "the copy of %s cannot be read to its end (%s): use another backup"
              .formatted(volume.name(), Failure.words(e)));
    }
  }

  private void warnOfFlaws(Volume volume) {
    if (!volume.problem().isEmpty()) {
      console.progress("Warning: the saved volume " + PlainText.line(volume.problem()));
    }
    if (volume.lastGoodTime().isPresent()) {
      console.progress(
          "Warning: this restore does not use the last good copy: take a damaged database out of %s with tar"
              .formatted(folder.file(volume.lastGoodPath())));
    }
  }

  private static Volume getSaved(BackupManifest manifest, String name) {
    var volume =
        manifest.volumes().stream()
            .filter(it -> name.equals(it.namespace() + "/" + it.claim()))
            .findFirst()
            .orElseThrow(
                () ->
                    refusal(
                        "the backup has no volume %s: its %s lists them, each as NAMESPACE and CLAIM"
                            .formatted(name, BackupFolder.MANIFEST)));
    if (!volume.copied()) {
      throw refusal(
          "volume %s %s: take another backup".formatted(name, PlainText.line(volume.problem())));
    }
    return volume;
  }

  private AgentClaim getClaim(Volume volume) {
    return AgentClaim.load(target.client(), volume.namespace()).stream()
        .filter(claim -> claim.name().equals(volume.claim()) && !claim.isRemoved())
        .findFirst()
        .orElseThrow(
            () ->
                refusal(
                    "no agent has the claim %s: its tenant must first add that volume or database again"
                        .formatted(volume.claim())));
  }

  /** Returns the agents that may mount it. */
  private List<String> requireSuspended(AgentClaim claim, String project) {
    var namespace = claim.claim().getMetadata().getNamespace();
    var agents = VolumeUsers.load(target.client(), namespace).of(claim);
    var running =
        agents.stream()
            .filter(agent -> !agent.getSpec().suspend())
            .map(
                it ->
                    "'mandala agent suspend %s -p %s'"
                        .formatted(it.getMetadata().getName(), project))
            .collect(Collectors.joining(" and "));
    if (!running.isEmpty()) {
      throw refusal("the volume is in use: first run " + running);
    }
    return agents.stream().map(agent -> agent.getMetadata().getName()).toList();
  }

  /** The pod of an interrupted restore is deleted later. */
  private void awaitUnmounted(Volume volume) throws InterruptedException {
    var unmounted =
        target
            .client()
            .pods()
            .inNamespace(volume.namespace())
            .withoutLabel(LabelKeys.VOLUME_COPY)
            .withoutField("status.phase", "Failed")
            .withoutField("status.phase", "Succeeded")
            .informOnCondition(pods -> pods.stream().noneMatch(pod -> mounts(pod, volume)));
    try {
      unmounted.get(STOP.toSeconds(), TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException e) {
      unmounted.cancel(true);
      throw new Failure(
          "nothing was restored: a pod still mounts the volume: see 'kubectl -n %s get pods'"
              .formatted(volume.namespace()),
          e);
    }
  }

  private static boolean mounts(Pod pod, Volume volume) {
    return pod.getSpec().getVolumes().stream()
        .map(mounted -> mounted.getPersistentVolumeClaim())
        .anyMatch(source -> source != null && source.getClaimName().equals(volume.claim()));
  }

  private static Failure refusal(String why) {
    return new Failure("nothing was restored: " + why);
  }
}
