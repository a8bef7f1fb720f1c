package network.mandala.admin.backup;

import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import network.mandala.admin.backup.BackupManifest.StoredCopy;
import network.mandala.admin.backup.BackupManifest.Volume;
import network.mandala.registry.layout.ImageLayout;

/**
 * The copies of volumes in an installation's stored backups. A new backup takes over the newest
 * good copy of each volume that it could not copy, and a partly good one that is newer, so deleting
 * old backups never costs those copies.
 *
 * <p>Keeping the older backup instead would let one tenant hold on to everybody's data. A copy in
 * which only a SQLite database is doubtful stays beside the good one, because its other files may
 * be months newer.
 */
record EarlierCopies(Map<BackupFolder, BackupManifest> backups) {
  static final EarlierCopies NONE = new EarlierCopies(Map.of());

  private record Copy(StoredCopy stored, Instant time, Path file, String checksum) {
    boolean isIntact() {
      try {
        return ImageLayout.digestOf(file).value().equals(checksum);
      } catch (IOException _) {
        return false;
      }
    }
  }

  int countWhole() {
    return (int) backups.values().stream().filter(backup -> backup.problems().isEmpty()).count();
  }

  long largestRegistryBytes() throws IOException {
    long largest = 0;
    for (var folder : backups.keySet()) {
      if (Files.isDirectory(folder.registry())) {
        largest = Math.max(largest, BackupFolder.sizeBytes(folder.registry()));
      }
    }
    return largest;
  }

  /**
   * Returns the volume as the folder then has it. Of two copies, the one that a restore should not
   * take is set aside.
   *
   * @param claimCreatedAt copies from before are of another claim with the same name
   */
  Volume fillIn(Volume volume, Instant claimCreatedAt, BackupFolder folder) throws IOException {
    if (!volume.hasFailed()) {
      return volume;
    }
    var copies =
        newestFirst(volume).stream().filter(copy -> !copy.time().isBefore(claimCreatedAt)).toList();
    var filled = volume;
    if (!volume.isPartlyGood()) {
      var newest = copies.stream().filter(Copy::isIntact).findFirst();
      if (newest.isPresent()) {
        filled = replace(volume, newest.get(), folder);
      }
    }
    if (filled.isPartlyGood()) {
      var good = copies.stream().filter(it -> it.stored().isGood() && it.isIntact()).findFirst();
      if (good.isPresent()) {
        link(folder.file(filled.lastGoodPath()), good.get().file());
        return filled.besideGoodCopy(good.get().stored().time());
      }
    }
    return filled;
  }

  private static Volume replace(Volume volume, Copy copy, BackupFolder folder) throws IOException {
    if (volume.copied()) {
      var aside = folder.file("doubtful-" + volume.path());
      Files.createDirectories(aside.getParent());
      Files.move(folder.file(volume.path()), aside);
    }
    var stored = copy.stored();
    link(folder.file(stored.volume().path()), copy.file());
    return stored.volume().inPlaceOf(volume, stored.time(), stored.isGood());
  }

  private List<Copy> newestFirst(Volume volume) {
    return backups.entrySet().stream()
        .flatMap(
            backup ->
                backup.getValue().copiesOf(volume.name()).stream()
                    .map(
                        stored ->
                            new Copy(
                                stored,
                                Instant.parse(stored.time()),
                                backup.getKey().file(stored.path()),
                                backup.getValue().checksums().getOrDefault(stored.path(), ""))))
        .sorted(Comparator.comparing(Copy::time).reversed())
        .toList();
  }

  /** Some network file systems have no hard links. */
  private static void link(Path link, Path existing) throws IOException {
    Files.createDirectories(link.getParent());
    Files.deleteIfExists(link);
    try {
      Files.createLink(link, existing);
    } catch (FileSystemException | UnsupportedOperationException _) {
      Files.copy(existing, link);
    }
  }
}
