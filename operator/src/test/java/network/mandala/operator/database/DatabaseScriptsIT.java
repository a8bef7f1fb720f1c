package network.mandala.operator.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

class DatabaseScriptsIT {

  @ParameterizedTest
  @EnumSource(names = {"REDIS", "POSTGRES"})
  void aValueComesBackFromABackupAnExportAndAnInstallationsBackup(DatabaseEngine engine)
      throws Exception {
    try (var database = LocalDatabase.started(engine)) {
      write(database, engine, "saved");
      var backup = database.backup();
      var export = database.export();
      var dump = database.installationDump();

      write(database, engine, "later");
      database.restore(backup).succeeded();
      assertThat(read(database, engine)).isEqualTo("saved");

      write(database, engine, "later");
      database.importDump(export).succeeded();
      assertThat(read(database, engine)).isEqualTo("saved");

      try (var restored = LocalDatabase.startedFrom(engine, dump)) {
        assertThat(read(restored, engine)).isEqualTo("saved");
      }
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"backup", "restore", "export", "shell", "tunnel", "stage"})
  void aNewPodWhoseFirstConnectionsAreRefusedTriesAgain(String action) throws Exception {
    try (var database = LocalDatabase.started(DatabaseEngine.REDIS)) {
      var backup = database.backup();
      var dump = database.export();
      database.pods().refuseConnections(DatabaseEngine.REDIS.port(), 3);

      var pod =
          switch (action) {
            case "backup" -> database.job(DatabaseTask.BACKUP, "");
            case "restore" -> database.restore(backup);
            case "stage" -> database.stage(dump);
            case "shell" -> database.tool(Path.of("/dev/null"), action, "ping");
            default -> database.tool(Path.of("/dev/null"), action);
          };

      assertThat(pod.exitCode()).as(pod::errors).isZero();
    }
  }

  private static void write(LocalDatabase database, DatabaseEngine engine, String value) {
    if (engine == DatabaseEngine.REDIS) {
      database.shell("set", "key", value);
    } else {
      database.shell("-c", "DROP TABLE IF EXISTS t; CREATE TABLE t AS SELECT '" + value + "' v");
    }
  }

  private static String read(LocalDatabase database, DatabaseEngine engine) {
    return engine == DatabaseEngine.REDIS
        ? database.shell("get", "key")
        : database.shell("-Atc", "SELECT v FROM t");
  }
}
