package network.mandala.agent.volume;

import io.fabric8.kubernetes.api.model.Quantity;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.agent.Database;
import network.mandala.crds.agent.DatabaseBackup;
import network.mandala.crds.agent.Storage;

/**
 * The sizes of an agent's volumes, by the part that a quote names, such as {@code mysql backups}.
 */
public record ClaimSizes(Map<String, String> byPart) {
  private static final String BACKUPS = " backups";

  public static ClaimSizes of(List<AgentClaim> claims) {
    var sizes = new TreeMap<String, String>();
    for (var claim : claims) {
      boolean ofBackups = claim.holdsBackups() && claim.part() != DataPart.STORAGE;
      var part = claim.part().word() + (ofBackups ? BACKUPS : "");
      sizes.put(claim.isRemoved() ? "removed " + claim.name() : part, claim.size().toString());
    }
    return new ClaimSizes(sizes);
  }

  /** Returns the sizes once volumes have grown, and a new schedule has made its first backup. */
  public ClaimSizes after(AgentSpec before, AgentSpec after) {
    var sizes = this;
    for (var part : DataPart.values()) {
      var size = size(part, after);
      if (size.isPresent() && !size.equals(size(part, before))) {
        sizes = sizes.withAtLeast(part.word(), size.get());
      }
      var room = backup(part, after).map(DatabaseBackup::size);
      if (part.in(before).isPresent()
          && room.isPresent()
          && !room.equals(backup(part, before).map(DatabaseBackup::size))) {
        sizes = sizes.afterBackup(part, after);
      }
    }
    return sizes;
  }

  public ClaimSizes afterBackup(DataPart database, AgentSpec spec) {
    return withAtLeast(
        database.word() + BACKUPS,
        backup(database, spec).orElse(DatabaseBackup.standard()).initialSize());
  }

  private ClaimSizes withAtLeast(String part, String size) {
    var sizes = new TreeMap<>(byPart);
    sizes.merge(
        part,
        size,
        (has, wanted) -> Quantity.parse(has).compareTo(Quantity.parse(wanted)) < 0 ? wanted : has);
    return new ClaimSizes(sizes);
  }

  private static Optional<String> size(DataPart part, AgentSpec spec) {
    return part.in(spec)
        .map(it -> it instanceof Database database ? database.size() : ((Storage) it).size());
  }

  private static Optional<DatabaseBackup> backup(DataPart part, AgentSpec spec) {
    return part.in(spec).map(it -> it instanceof Database database ? database.backup() : null);
  }
}
