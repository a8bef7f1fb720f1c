package network.mandala.operator.database;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaim;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Quantity;
import java.math.BigDecimal;
import java.util.List;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.DatabaseCopy;
import network.mandala.crds.metadata.ObjectAnnotations;
import network.mandala.operator.reconcile.Labels;

/**
 * The claims for a database's data and backups. They are not claim templates, which can be neither
 * resized nor pruned.
 */
final class DatabaseVolume {

  /** A shell computes with 64 bits. */
  private static final BigDecimal MOST_BYTES = BigDecimal.valueOf(1L << 60);

  private DatabaseVolume() {}

  static PersistentVolumeClaim ofData(DatabaseInput input) {
    var metadata = input.volumeMetadata(input.claims().data(), Labels.COMPONENT_DATABASE).edit();
    if (input.version() != null) {
      metadata.addToAnnotations(
          ObjectAnnotations.DATABASE_VERSION, String.valueOf(input.version().major()));
    }
    return claim(metadata.build(), input.spec().size());
  }

  /**
   * @param needsRoom whether a Job has found the volume too small, or may download into it
   */
  static PersistentVolumeClaim ofBackups(
      DatabaseInput input, List<DatabaseCopy> backups, boolean needsRoom) {
    var live = input.claims().liveBackups();
    var initial = input.backup().initialSize();
    boolean grows =
        needsRoom
            || (live != null && live.annotation(ObjectAnnotations.GROWTH_FAILURE).isPresent())
            || isHalfFull(backups, Quantity.parse(initial));
    var size = Quantity.parse(grows ? input.backup().size() : initial);
    return claim(
        input.volumeMetadata(input.claims().backups(), Labels.COMPONENT_DATABASE_JOB),
        atLeast(size, live).toString());
  }

  /** The bytes that backups may take. The scripts see to it, because a folder has no limit. */
  static EnvVar roomForBackups(DatabaseInput input) {
    var live = input.claims().liveBackups();
    var room =
        live != null && live.annotation(ObjectAnnotations.GROWTH_FAILURE).isPresent()
            ? live.size()
            : atLeast(Quantity.parse(input.backup().size()), live);
    var bytes = room.getNumericalAmount().min(MOST_BYTES).toBigInteger();
    return new EnvVar("BACKUPS_BYTES", bytes.toString(), null);
  }

  /** With one more backup like the largest. */
  private static boolean isHalfFull(List<DatabaseCopy> backups, Quantity size) {
    var bytes =
        backups.stream()
            .mapToDouble(backup -> backup.bytes() == null ? 0 : backup.bytes())
            .summaryStatistics();
    return 2 * (bytes.getSum() + bytes.getMax()) > size.getNumericalAmount().doubleValue();
  }

  private static Quantity atLeast(Quantity size, AgentClaim live) {
    return live != null && live.size().compareTo(size) > 0 ? live.size() : size;
  }

  private static PersistentVolumeClaim claim(ObjectMeta metadata, String size) {
    return new PersistentVolumeClaimBuilder()
        .withMetadata(metadata)
        .withNewSpec()
        .withAccessModes("ReadWriteOnce")
        .withNewResources()
        .addToRequests("storage", Quantity.parse(size))
        .endResources()
        .endSpec()
        .build();
  }

  /**
   * @param database name of the database's objects
   */
  static String backupsName(String database) {
    return database + "-backups";
  }
}
