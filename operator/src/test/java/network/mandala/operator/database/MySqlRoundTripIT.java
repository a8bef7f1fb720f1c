package network.mandala.operator.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Whatever the agent's user can put into MySQL comes back by every way. */
class MySqlRoundTripIT {

  /** Its zeros take twice the room in a dump, which is more than MySQL accepts by default. */
  private static final String ROW_OF_40_MB =
      "INSERT INTO uploads VALUES (1, REPEAT(0x00000000000000275CFF, 4000000));";

  private static final String LATER_CHANGES =
      """
      ALTER DATABASE COLLATE ascii_bin;
      DELETE FROM uploads;
      DROP VIEW shouted;
      CREATE TABLE shouted (n int);
      CREATE PROCEDURE later() DO 1;
      """;

  /** The public image's mysqldump is newer than ours, and reads masking policies unless told. */
  private static final String CLIENT_OF_9_7 =
      """
      mysqldump() {
        case $* in
          *--help) echo '  --masking-policies  Dump masking policies.'; return ;;
          *--skip-masking-policies*) ;;
          *) echo 'mysqldump: Error: SELECT command denied' >&2 ;;
        esac
        for word; do shift; [ "$word" = --skip-masking-policies ] || set -- "$@" "$word"; done
        command mysqldump "$@"
      }
      """;

  private static LocalDatabase database;
  private static LocalMySql mysql;

  @BeforeAll
  static void start() throws IOException {
    database = LocalDatabase.started(DatabaseEngine.MYSQL);
    mysql = new LocalMySql(database);
  }

  @AfterAll
  static void stop() throws IOException {
    database.close();
  }

  @BeforeEach
  void fill() throws IOException {
    mysql.clear();
    mysql.run(LocalMySql.resource("everything.sql").replace("<CR>", "\r"));
  }

  @Test
  void aBackupComesBackWhole() throws IOException {
    mysql.run(ROW_OF_40_MB);
    var before = contents(mysql);
    var backup = database.backup();
    mysql.run(LATER_CHANGES + "ALTER DATABASE READ ONLY = 1");

    var restore = database.restore(backup).succeeded();

    assertThat(contents(mysql)).isEqualTo(before).contains("40000000", "one\r\\nCREATE DEFINER");
    assertThat(restore.notes()).isEmpty();
  }

  @Test
  void anExportComesBackWhole() throws IOException {
    mysql.run(ROW_OF_40_MB);
    var before = contents(mysql);
    var export = database.export();
    mysql.run(LATER_CHANGES);

    database.importDump(export).succeeded();

    assertThat(contents(mysql)).isEqualTo(before);
  }

  @Test
  void anInstallationsDumpComesBackWhole() throws IOException {
    mysql.run(ROW_OF_40_MB);

    try (var restored =
        LocalDatabase.startedFrom(DatabaseEngine.MYSQL, database.installationDump())) {
      assertThat(contents(new LocalMySql(restored))).isEqualTo(contents(mysql));
    }
  }

  @Test
  void theStockClientLoadsAnExportThatNamesNoUser() throws IOException {
    var before = contents(mysql);
    var export = database.export();
    mysql.clear();

    var load =
        """
        gzip -dc | tee /tmp/export | MYSQL_PWD=$DATABASE_PASSWORD mysql --binary-mode -h "$DATABASE_HOST" -u agent \
          --init-command='SET restrict_fk_on_non_standard_key = OFF' agent >/dev/null && cat /tmp/export
        """;
    var text = database.run(load, export).succeeded().output();

    assertThat(contents(mysql)).isEqualTo(before);
    assertThat(text).doesNotContain("`agent`@").contains("-- Dump completed");
  }

  /** Earlier releases load it as root, who must not become the definer of anything. */
  @Test
  void theStockClientLoadsAnInstallationsDumpIntoAnEmptyServer() throws IOException {
    var before = contents(mysql);
    var dump = database.installationDump();
    mysql.run("DROP DATABASE agent");

    var load =
        """
        gzip -dc | tee /tmp/dump | MYSQL_PWD=$DATABASE_PASSWORD mysql --binary-mode -h "$DATABASE_HOST" -u agent >/dev/null && cat /tmp/dump
        """;
    var text = database.run(load, dump).succeeded().output();

    assertThat(contents(mysql)).isEqualTo(before);
    assertThat(text).contains("CREATE DEFINER=`agent`@`%` FUNCTION `shout`");
  }

  /** The options are those of the releases' backups and exports, then of their installations'. */
  @ParameterizedTest
  @ValueSource(strings = {"--single-transaction", "--lock-tables --hex-blob --databases"})
  void dumpsOfEarlierReleasesLoad(String options) throws IOException {
    // Their backups do not name the database's collation.
    mysql.run("ALTER DATABASE COLLATE " + mysql.run("SELECT @@collation_server"));
    var command =
        "MYSQL_PWD=$DATABASE_PASSWORD mysqldump --no-defaults -h $DATABASE_HOST -u agent --no-tablespaces"
            + " --set-gtid-purged=OFF --routines --triggers --events %s agent | gzip";
    var dump =
        database.run(command.formatted(options), Path.of("/dev/null")).succeeded().outputFile();
    // Whether they have histograms depends on the build of mysqldump.
    var withoutHistogram = "ANALYZE TABLE agent DROP HISTOGRAM ON kind";
    mysql.run(withoutHistogram);
    var before = contents(mysql);

    database.restore(mysql.addBackup(dump)).succeeded();
    mysql.run(withoutHistogram);
    assertThat(contents(mysql)).isEqualTo(before);

    database.importDump(dump).succeeded();
    mysql.run(withoutHistogram);
    assertThat(contents(mysql)).isEqualTo(before);

    try (var restored = LocalDatabase.startedFrom(DatabaseEngine.MYSQL, dump)) {
      var other = new LocalMySql(restored);
      other.run(withoutHistogram);
      assertThat(contents(other)).isEqualTo(before);
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"INSERT INTO missing VALUES (1);", "CREATE PROCEDURE p() nonsense;"})
  void aRestoreThatFailsChangesNothing(String statement) throws IOException {
    var before = contents(mysql);
    var backup = "CREATE TABLE half (n int);\n%s\n-- Dump completed\n".formatted(statement);

    var restore = database.restore(mysql.addBackup(mysql.gzip(backup)));

    assertThat(restore.exitCode()).isNotZero();
    assertThat(restore.errors()).contains("at line 2");
    assertThat(contents(mysql)).isEqualTo(before);
  }

  @Test
  void aRestoreThatIsKilledWhileItLoadsChangesNothingAndHindersNoOther() throws IOException {
    var before = contents(mysql);
    var backup = database.backup();
    var endless = mysql.gzip("CREATE TABLE half (n int); DO SLEEP(3600);\n");
    var restore = database.job(DatabaseTask.RESTORE, mysql.addBackup(endless));
    var loaded = "SELECT table_name FROM information_schema.tables WHERE table_name = 'half'";
    await().atMost(Duration.ofMinutes(2)).until(() -> mysql.run(loaded).contains("half"));

    restore.kill();

    assertThat(contents(mysql).replace("mandalaloaded\nmandalamoved\n", "")).isEqualTo(before);
    database.restore(backup).succeeded();
    assertThat(contents(mysql)).isEqualTo(before);
  }

  /** The exit code 3 is final. After any other, the operator tries again or undoes an import. */
  @ParameterizedTest
  @CsvSource({"true, 3", "changes_begin, 1"})
  void anOpenTransactionFailsARestoreForGoodUnlessAnEarlierAttemptChangedData(
      String earlierAttempt, int exitCode) throws IOException {
    var before = contents(mysql);
    var backup = mysql.addBackup(mysql.gzip("CREATE TABLE other (n int);\n"));
    var script =
        DatabaseEngine.MYSQL
            .script()
            .restore()
            .replace("lock_wait_timeout = 60", "lock_wait_timeout = 1")
            .replace("\nfind_copy\n", "\nfind_copy\n" + earlierAttempt + "\n");
    var nothing = Path.of("/dev/null");
    database.tool(nothing, "shell", "-e", "BEGIN; TABLE parted; DO SLEEP(3599)");
    var holder = "SELECT id FROM information_schema.processlist WHERE info = 'DO SLEEP(3599)'";
    var id =
        await()
            .atMost(Duration.ofMinutes(2))
            .until(() -> mysql.run(holder), rows -> !rows.isEmpty());

    var restore = database.run("COPY=" + backup + "\n" + script, nothing);
    var message = restore.terminationMessage();
    mysql.run("KILL " + id);
    database.run("rm -f /backups/.changed-*", nothing).succeeded();

    assertThat(restore.exitCode()).as(message).isEqualTo(exitCode);
    assertThat(message).contains("another connection has kept a transaction");
    assertThat(contents(mysql)).isEqualTo(before);
  }

  @Test
  void aViewOfADroppedTableIsLeftOutAndNamed() throws IOException {
    var before = contents(mysql);
    mysql.run(
        "CREATE TABLE gone (n int); CREATE VIEW stale AS SELECT n FROM gone; DROP TABLE gone");

    var restore = database.restore(database.backup()).succeeded();

    assertThat(restore.notes()).singleElement().asString().contains("the view stale");
    assertThat(contents(mysql)).isEqualTo(before);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", CLIENT_OF_9_7})
  void aGoodDumpPrintsNoError(String client) {
    var script = client + DatabaseEngine.MYSQL.script().dump("/volume");

    assertThat(database.run(script, Path.of("/dev/null")).succeeded().errors()).isEmpty();
  }

  private static String contents(LocalMySql server) throws IOException {
    return server.run(LocalMySql.resource("contents.sql"));
  }
}
