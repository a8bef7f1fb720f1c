package network.mandala.operator.database;

import java.util.Locale;
import network.mandala.crds.agent.DatabaseAnnotations;
import network.mandala.crds.agent.DatabaseRequest;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.metadata.ResourceAnnotations;

/** A one-time request for a database. */
public enum DatabaseTask {
  BACKUP,
  RESTORE,
  /** Deletes a backup. */
  DELETE;

  String word() {
    return name().toLowerCase(Locale.ROOT);
  }

  String script(DatabaseEngine engine) {
    return switch (this) {
      case BACKUP -> engine.script().backup();
      case RESTORE -> engine.script().restore();
      case DELETE -> engine.script().deleteBackup();
    };
  }

  /** Its latest request, as a status has it; null if there is none. */
  DatabaseRequest in(DatabaseStatus status) {
    return switch (this) {
      case BACKUP -> status.backup();
      case RESTORE -> status.restore();
      case DELETE -> status.deletion();
    };
  }

  /** Annotation of the Agent that asks for it. */
  public String annotation(DatabaseEngine engine) {
    return switch (this) {
      case BACKUP -> DatabaseAnnotations.backup(engine.word());
      case RESTORE -> DatabaseAnnotations.restore(engine.word());
      case DELETE -> DatabaseAnnotations.deleteBackup(engine.word());
    };
  }

  /** The operator's annotation, with the hash of the last request that may not start again. */
  String mark(DatabaseEngine engine) {
    return ResourceAnnotations.STARTED_PREFIX + word() + "-" + engine.word();
  }
}
