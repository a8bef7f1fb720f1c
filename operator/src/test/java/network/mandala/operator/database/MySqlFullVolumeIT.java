package network.mandala.operator.database;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import network.mandala.crds.agent.Database;
import org.junit.jupiter.api.Test;

/** A dump for which there is no room changes nothing, and the error names the way out. */
class MySqlFullVolumeIT {

  private static final int VOLUME_KIB = 300 * 1024;
  private static final String LARGE_DUMP =
      "CREATE TABLE large (content longblob);\n"
          + "INSERT INTO large VALUES (REPEAT('x', 10000000));\n".repeat(40);

  @Test
  void neitherAnImportNorARestoreOfTooMuchTouchesTheData() throws IOException {
    try (var database =
        new LocalDatabase(DatabaseEngine.MYSQL, new Database(null, null, null, null))) {
      database.pods().limit("data", VOLUME_KIB);
      database.pods().limit("backups", VOLUME_KIB);
      var mysql = new LocalMySql(database.start());
      mysql.run("CREATE TABLE kept AS SELECT 'kept' AS word");
      var dump = mysql.gzip(LARGE_DUMP);

      assertThat(database.importDump(dump).terminationMessage())
          .contains("databases.mysql.size", "Nothing was changed");
      assertThat(database.restore(mysql.addBackup(dump)).terminationMessage())
          .contains("databases.mysql.size", "Nothing was changed");

      assertThat(mysql.run("SELECT word FROM kept; SHOW DATABASES LIKE 'mandala%'"))
          .isEqualTo("kept");
    }
  }
}
