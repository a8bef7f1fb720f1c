package network.mandala.operator.agent.decide.workload;

import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import io.fabric8.kubernetes.api.model.VolumeProjection;
import io.fabric8.kubernetes.api.model.VolumeProjectionBuilder;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import network.mandala.crds.reference.SecretKey;
import network.mandala.operator.agent.decide.release.PodCredentials;
import network.mandala.operator.agent.decide.release.ReleaseContent;
import network.mandala.operator.reconcile.Hashes;

/** The volumes behind {@code spec.files} and {@code spec.temporaryFolders}. */
record MountedFiles(ReleaseContent content, PodCredentials credentials) {
  static final String FILES = "files";
  private static final String TEMPORARY = "temporary";
  private static final Quantity TEMPORARY_SIZE = Quantity.parse("1Gi");

  /** Any user reads them, and a script among them runs. */
  private static final int MODE = 0555;

  List<Volume> volumes() {
    var added = content.filesOrNone();
    var volumes = new ArrayList<Volume>();
    if (!added.files().isEmpty()) {
      volumes.add(
          new VolumeBuilder()
              .withName(FILES)
              .withNewProjected()
              .withDefaultMode(MODE)
              .withSources(sources())
              .endProjected()
              .build());
    }
    if (temporaryFolders().findAny().isPresent()) {
      volumes.add(
          new VolumeBuilder()
              .withName(TEMPORARY)
              .withNewEmptyDir()
              .withSizeLimit(TEMPORARY_SIZE)
              .endEmptyDir()
              .build());
    }
    return volumes;
  }

  /**
   * A pod may mount each path once, and nothing can be mounted in a read-only folder. So a folder
   * that is taken, or has another mount in it, gets its files one by one.
   */
  List<VolumeMount> mountsBeside(List<VolumeMount> others) {
    var occupied =
        Stream.concat(others.stream().map(VolumeMount::getMountPath), temporaryFolders()).toList();
    var places =
        content.filesOrNone().files().stream()
            .map(
                file ->
                    file.folder() == null
                            || occupied.stream()
                                .anyMatch(path -> (path + "/").startsWith(file.folder() + "/"))
                        ? file.path()
                        : file.folder())
            .distinct()
            .sorted()
            .toList();
    var taken = new HashSet<>(others.stream().map(VolumeMount::getMountPath).toList());
    return Stream.concat(
            places.stream()
                .filter(place -> places.stream().noneMatch(other -> place.startsWith(other + "/")))
                .map(place -> mount(FILES, place, FILES + place).withReadOnly(true).build()),
            temporaryFolders()
                .map(folder -> mount(TEMPORARY, folder, Hashes.hex(folder, 8)).build()))
        .filter(mount -> taken.add(mount.getMountPath()))
        .sorted(Comparator.comparing(VolumeMount::getMountPath))
        .toList();
  }

  private Stream<String> temporaryFolders() {
    return content.filesOrNone().temporaryFolders().stream().sorted();
  }

  private static VolumeMountBuilder mount(String volume, String path, String subPath) {
    return new VolumeMountBuilder().withName(volume).withMountPath(path).withSubPath(subPath);
  }

  private List<VolumeProjection> sources() {
    var added = content.filesOrNone();
    var items = new TreeMap<String, List<KeyToPath>>();
    for (var file : added.files()) {
      var source =
          file.source() == null
              ? new SecretKey(added.secret(), file.key())
              : inForce(file.source());
      items
          .computeIfAbsent(source.name(), _ -> new ArrayList<>())
          .add(new KeyToPath(source.key(), null, FILES + file.path(), null));
    }
    return items.entrySet().stream()
        .map(
            secret ->
                new VolumeProjectionBuilder()
                    .withNewSecret()
                    .withName(secret.getKey())
                    .withItems(secret.getValue())
                    .endSecret()
                    .build())
        .toList();
  }

  /** As for variables, a rollback brings no replaced secret back. */
  private SecretKey inForce(SecretKey own) {
    return credentials.secrets().entrySet().stream()
        .filter(current -> own.equals(content.secretEnv().get(current.getKey())))
        .map(Map.Entry::getValue)
        .findFirst()
        .orElse(own);
  }
}
