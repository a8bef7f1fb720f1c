package network.mandala.crds.agent;

import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * The keys of the {@link ResourceAnnotations} for one database: postgres, mysql, mongo or redis.
 */
public final class DatabaseAnnotations {
  private DatabaseAnnotations() {}

  public static String rotate(String database) {
    return ResourceAnnotations.ROTATE_PREFIX + database;
  }

  public static String backup(String database) {
    return ResourceAnnotations.BACKUP_PREFIX + database;
  }

  public static String restore(String database) {
    return ResourceAnnotations.RESTORE_PREFIX + database;
  }

  public static String deleteBackup(String database) {
    return ResourceAnnotations.DELETE_BACKUP_PREFIX + database;
  }
}
