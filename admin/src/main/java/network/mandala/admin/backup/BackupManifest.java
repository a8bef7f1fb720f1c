package network.mandala.admin.backup;

import java.util.List;
import java.util.Map;

/**
 * What a backup holds.
 *
 * @param format rises when an earlier release could not restore it
 * @param createdAt RFC 3339
 * @param ledgerSchema 0 if the installation has no ledger
 * @param resources how many there are of each kind
 * @param checksums the digest of every file outside the registry's folder, by path
 */
record BackupManifest(
    int format,
    String createdAt,
    String domain,
    String registryHost,
    int ledgerSchema,
    Map<String, Integer> resources,
    int images,
    List<Volume> volumes,
    Map<String, String> checksums) {
  static final int FORMAT = 1;

  /**
   * A tenant's volume.
   *
   * @param user who owns its files
   * @param problem why the copy is missing or may be inconsistent; empty if it is neither
   */
  record Volume(String namespace, String claim, long user, boolean copied, String problem) {
    static final String LEFT_OUT = "was left out by --no-volumes";

    String path() {
      return "volumes/%s/%s.tar.gz".formatted(namespace, claim);
    }
  }

  /** Whether a volume was wanted and could not be copied. */
  boolean lacksVolumes() {
    return volumes.stream().anyMatch(v -> !v.copied() && !v.problem().equals(Volume.LEFT_OUT));
  }

  String summary() {
    return "%d projects, %d agents, %d images, %d volumes%s, as of %s"
        .formatted(
            resources.getOrDefault("Project", 0),
            resources.getOrDefault("Agent", 0),
            images,
            volumes.stream().filter(Volume::copied).count(),
            ledgerSchema == 0 ? "" : " and the ledger",
            createdAt);
  }

  List<String> warnings() {
    return volumes.stream()
        .filter(volume -> !volume.problem().isEmpty())
        .map(v -> "volume %s/%s %s".formatted(v.namespace(), v.claim(), v.problem()))
        .toList();
  }
}
