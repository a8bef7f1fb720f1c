package network.mandala.admin.backup;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.KubernetesClient;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.zip.GZIPInputStream;
import network.mandala.tenant.kubeconfig.LedgerAccess;

/**
 * One volume as {@code mandala backup} saves and restores it, without the rest of the installation.
 */
public final class SavedVolume {
  private final VolumeRestore copier;
  private final BackupManifest.Volume volume;

  public SavedVolume(KubernetesClient client, String namespace, String claim, Path folder)
      throws IOException, InterruptedException {
    this(client, namespace, claim, folder, Duration.ofMinutes(10));
    assertThat(volume.problem()).isEmpty();
  }

  /** The copy may have any problem. */
  public SavedVolume(
      KubernetesClient client, String namespace, String claim, Path folder, Duration limit)
      throws IOException, InterruptedException {
    var installation = Installation.find(client, "mandala-system", LedgerAccess.Route.PORT_FORWARD);
    var backup = BackupFolder.create(folder);
    copier = installation.volumeRestore(backup);
    volume = installation.volumes(backup, CopyLimit.fromNow(limit, 0)).save(namespace, claim);
  }

  public boolean isGood() {
    return volume.isFresh();
  }

  public String problem() {
    return volume.problem();
  }

  public boolean isDump() {
    return volume.dump();
  }

  /** Returns the unpacked file, with one character for each byte. */
  public String loadText() throws IOException {
    try (var in = new GZIPInputStream(Files.newInputStream(copier.folder().file(volume.path())))) {
      return new String(in.readAllBytes(), StandardCharsets.ISO_8859_1);
    }
  }

  /** Runs a script in a pod like the one that copied the volume. */
  public void runBeside(String script, OutputStream out) throws IOException, InterruptedException {
    var desired =
        VolumePod.desired(
            volume.namespace(),
            volume.claim(),
            copier.image(),
            volume.user(),
            null,
            VolumePod.Access.READ);
    try (var pod = HelperPod.start(copier.client(), desired)) {
      pod.run(script, out);
    }
  }

  public void restore() throws IOException, InterruptedException {
    copier.restore(volume, true);
  }
}
