package network.mandala.crds.agent;

import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * Annotations of an Agent by which something is asked for once, about one of its databases. A value
 * that differs from the one before is a new request.
 */
public final class DatabaseAnnotations {

  private DatabaseAnnotations() {}

  /**
   * Another value makes a new password: the database and the agent are restarted with it.
   *
   * @param database postgres, mysql, mongo or redis
   */
  public static String rotate(String database) {
    return ResourceAnnotations.ROTATE_PREFIX + database;
  }

  /** A new value starts a backup. */
  public static String backup(String database) {
    return ResourceAnnotations.BACKUP_PREFIX + database;
  }

  /**
   * A new value restores a backup: {@code NAME} or {@code NAME@ANYTHING}, where the second part
   * makes a second request for the same backup a new one.
   */
  public static String restore(String database) {
    return ResourceAnnotations.RESTORE_PREFIX + database;
  }

  /** A new value deletes a backup from its volume: {@code NAME} or {@code NAME@ANYTHING}. */
  public static String deleteBackup(String database) {
    return ResourceAnnotations.DELETE_BACKUP_PREFIX + database;
  }
}
