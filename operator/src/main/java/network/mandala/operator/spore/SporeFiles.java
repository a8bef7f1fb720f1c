package network.mandala.operator.spore;

import io.fabric8.kubernetes.api.model.KeyToPath;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.Volume;
import io.fabric8.kubernetes.api.model.VolumeBuilder;
import io.fabric8.kubernetes.api.model.VolumeMount;
import io.fabric8.kubernetes.api.model.VolumeMountBuilder;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import network.mandala.crds.spore.SporeFile;
import network.mandala.crds.spore.SporeReason;
import network.mandala.operator.bundle.Bundle;
import network.mandala.operator.reconcile.Problem;

/** The volumes of {@code spec.files}, and the Secrets that clients upload for them. */
final class SporeFiles {
  /** Readable by the program, whatever its user, and not executable. */
  private static final int MODE = 0444;

  private SporeFiles() {}

  /** A file must not hide the signed program. */
  static Optional<Problem> conflict(List<SporeFile> files, Bundle bundle) {
    var program = "/app/" + bundle.command() + "/";
    return files.stream()
        .filter(file -> (file.path() + "/").startsWith(program))
        .findFirst()
        .map(
            file ->
                new Problem(
                    SporeReason.INVALID_SPEC,
                    "spec.files: %s would hide the signed program. Choose another path."
                        .formatted(file.path())));
  }

  static List<Volume> volumes(List<SporeFile> files) {
    return IntStream.range(0, files.size()).mapToObj(i -> volume(name(i), files.get(i))).toList();
  }

  static List<VolumeMount> mounts(List<SporeFile> files) {
    return IntStream.range(0, files.size())
        .mapToObj(
            i ->
                new VolumeMountBuilder()
                    .withName(name(i))
                    .withMountPath(files.get(i).path())
                    .withSubPath(files.get(i).key())
                    .withReadOnly(true)
                    .build())
        .toList();
  }

  private static String name(int index) {
    return "file-" + index;
  }

  private static Volume volume(String name, SporeFile file) {
    // Without the item, the kubelet would mount an empty folder in place of a missing key.
    List<KeyToPath> items =
        file.key() == null ? List.of() : List.of(new KeyToPath(file.key(), null, file.key(), null));
    var volume = new VolumeBuilder().withName(name);
    return file.secretRef() != null
        ? volume
            .withNewSecret()
            .withSecretName(file.secretRef().name())
            .withItems(items)
            .withDefaultMode(MODE)
            .endSecret()
            .build()
        : volume
            .withNewConfigMap()
            .withName(file.configMapRef().name())
            .withItems(items)
            .withDefaultMode(MODE)
            .endConfigMap()
            .build();
  }

  /** A pod's status does not tell a missing volume from a slow start. */
  static Problem awaited(List<SporeFile> files) {
    return new Problem(
        SporeReason.LAUNCHING,
        "The pod is being created. If this lasts, check that what spec.files names exists: %s."
            .formatted(
                files.stream()
                    .map(SporeFiles::source)
                    .distinct()
                    .collect(Collectors.joining(", "))));
  }

  private static String source(SporeFile file) {
    return (file.key() == null ? "" : "key " + file.key() + " of ")
        + (file.secretRef() != null
            ? "Secret " + file.secretRef().name()
            : "ConfigMap " + file.configMapRef().name());
  }

  /**
   * The uploads that the spec or a release with pods names. Applying their metadata adopts them, so
   * each is deleted once it is no longer in this list.
   */
  static List<Secret> desiredUploads(Observed observed, List<Release> present) {
    var used =
        Stream.concat(
                observed.spec().files().stream(),
                present.stream().flatMap(release -> release.files().stream()))
            .filter(file -> file.secretRef() != null)
            .map(file -> file.secretRef().name())
            .collect(Collectors.toSet());
    return observed.uploads().stream()
        .filter(secret -> used.contains(secret.getMetadata().getName()))
        .map(secret -> owned(observed, secret))
        .toList();
  }

  private static Secret owned(Observed observed, Secret secret) {
    var metadata = observed.metadata(secret.getMetadata().getName());
    // Without the UID, applying would recreate a just-deleted Secret, empty.
    metadata.setUid(secret.getMetadata().getUid());
    return new SecretBuilder().withMetadata(metadata).build();
  }
}
