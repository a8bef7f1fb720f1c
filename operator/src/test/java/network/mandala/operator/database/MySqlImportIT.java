package network.mandala.operator.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Named.named;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.io.IOException;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Dumps of other hosts. The files of MariaDB and MySQL 5.7 are the unedited output of their own
 * tools; the other two imitate public dumps.
 */
class MySqlImportIT {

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

  @Test
  void aDumpOfMySql57AnswersAsItDidThere() throws IOException {
    var notes = load(LocalMySql.resource("mysql-5.7.sql"));

    assertTheShopAnswers();
    assertThat(notes.lines())
        .satisfiesExactly(
            note -> assertThat(note).contains("upkeep has 'shop' in a string"),
            note -> assertThat(note).contains("upkeep uses mysql.rds_kill"),
            note -> assertThat(note).contains("zero dates").endsWith(": orders.shipped"));
  }

  @Test
  void aDumpOfMariaDbAnswersAsItDidThere() throws IOException {
    var notes = load(LocalMySql.resource("mariadb-10.11.sql"));

    assertTheShopAnswers();
    assertThat(
            mysql.run(
                """
                INSERT INTO extras (n) VALUES (2);
                SELECT LENGTH(id), body, day IS NOT NULL FROM extras WHERE n = 2;
                SELECT address, doc ->> '$.a' FROM extras WHERE title = 'e';
                SELECT n FROM prices;
                """))
        .isEqualTo("36\tit's\t1\n::1\t1\n2");
    assertThat(notes)
        .contains(
            "utf8mb4_uca1400_ai_ci", "UUID", "INET6", "Aria", "table prices", "ONLY_FULL_GROUP_BY");
  }

  @Test
  void whatManagedServicesAddIsLeftOutOrNamed() throws IOException {
    var notes = load(LocalMySql.resource("managed.sql"));

    assertThat(
            mysql.run(
                """
                INSERT INTO notes VALUES ('tea');
                SELECT * FROM notes; SHOW TABLES; SELECT @@collation_database;
                """))
        .isEqualTo("café\nit's\nTEA\nnotes\nutf8mb4_0900_as_cs");
    assertThat(notes)
        .contains("users and grants", "right case", "not encrypted", "Europe/Paris")
        .contains("Data truncated for column 'body'");
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aDumpOfPhpMyAdminLoadsAlsoAsWindowsSavesIt(boolean windows) throws IOException {
    var dump = LocalMySql.resource("phpmyadmin.sql");

    load(windows ? "\uFEFF" + dump.replace("\n", "\r\n") : dump);

    assertThat(mysql.run("SELECT body, number_of(body) FROM shown")).isEqualTo("tea\t1\ncafé\t2");
  }

  @Test
  void aViewLoadsThatWasCreatedOnATableStandingInForAnother() throws IOException {
    load(
        """
        CREATE TABLE numbers AS SELECT 7 AS n;
        CREATE TABLE second (n int);
        CREATE VIEW first AS SELECT n FROM second;
        DROP TABLE second;
        CREATE VIEW second AS SELECT n FROM numbers;
        """);

    assertThat(mysql.run("SELECT n FROM first")).isEqualTo("7");
  }

  @Test
  void anEditedExportLoadsWithoutTheTriggerOfATableThatItDrops() throws IOException {
    load(
        """
        ALTER DATABASE COLLATE utf8mb4_0900_ai_ci;
        CREATE TABLE numbers AS SELECT 7 AS n;
        CREATE TABLE old (n int);
        CREATE TRIGGER doubled BEFORE INSERT ON old FOR EACH ROW SET NEW.n = 2 * NEW.n;
        DROP TABLE old;
        """);

    assertThat(mysql.run("SHOW TABLES")).isEqualTo("numbers");
  }

  static Stream<Arguments> badDumps() throws IOException {
    var php = LocalMySql.resource("phpmyadmin.sql");
    var older = LocalMySql.resource("mysql-5.7.sql");
    return Stream.of(
        bad(
            "cut between statements",
            older.substring(0, older.indexOf("UNLOCK")),
            "'-- Dump completed'"),
        bad("cut after a row", php.substring(0, php.indexOf(",\n(2,")), "cut off"),
        bad("cut before its keys", php.substring(0, php.indexOf("ALTER TABLE")), "cut off"),
        bad("a wrong statement", older.replace("ENGINE=MyISAM", "nonsense"), "at line 54"),
        bad("two databases", "USE a; CREATE TABLE t (n int); CREATE TABLE b.t (n int);", "a, b"),
        bad(
            "a statement on the agent's data",
            "CREATE TABLE t (n int); DROP TABLE agent.kept;",
            "Unknown table"),
        bad(
            "a prepared statement on the agent's data",
            "CREATE TABLE t (n int); PREPARE s FROM 'DROP TABLE agent.kept'; EXECUTE s;",
            "command denied"),
        bad("a sequence", "CREATE SEQUENCE `ids`;", "replace ids with an AUTO_INCREMENT"),
        bad("empty", "", "no tables"),
        bad("PostgreSQL", "--\n-- PostgreSQL database dump\n", "dump of PostgreSQL"),
        bad("CR alone", php.replace('\n', '\r'), "CR alone"),
        bad("zip", "PK\3\4", "unpack it"),
        arguments(named("UTF-16", ("\uFEFF" + older).getBytes(UTF_16LE)), "--result-file"),
        arguments(named("Latin-1", php.getBytes(ISO_8859_1)), "another encoding"));
  }

  @ParameterizedTest
  @MethodSource("badDumps")
  void aBadDumpIsRefusedWithItsCauseAndChangesNothing(byte[] dump, String cause)
      throws IOException {
    mysql.clear();
    mysql.run("CREATE TABLE kept AS SELECT 'kept' AS word");

    var pod = database.importDump(mysql.gzip(dump));

    assertThat(pod.exitCode()).isNotZero();
    assertThat(pod.errors()).contains(cause);
    assertThat(mysql.run("SHOW TABLES; SELECT word FROM kept")).isEqualTo("kept\nkept");
  }

  private static Arguments bad(String name, String dump, String cause) {
    return arguments(named(name, dump.getBytes(UTF_8)), cause);
  }

  /** Returns the notes of both steps. */
  private static String load(String dump) throws IOException {
    var stage = database.stage(mysql.gzip(dump)).succeeded();
    var restore = database.restore(stage.output().lines().toList().getLast()).succeeded();
    return String.join(
        "\n", Stream.concat(stage.notes().stream(), restore.notes().stream()).toList());
  }

  /** The database was called shop, as is one of its tables. In its collation, ß is not ss. */
  private static void assertTheShopAnswers() throws IOException {
    assertThat(
            mysql
                .run(
                    """
                    SELECT * FROM labeled;
                    CALL find('Masse');
                    INSERT INTO orders (word, shipped) VALUES ('x', NOW());
                    SELECT * FROM log;
                    SELECT memo, shipped FROM orders WHERE id = 1;
                    SELECT starts, definer FROM information_schema.events;
                    """)
                .lines())
        .containsExactly(
            "café\t10",
            "-6",
            "two\\nCREATE DEFINER=`admin`@`%` lines",
            "9dd4e461268c8034f5c8564e155c67a6",
            "it's, (a) \\\\ \"memo\";",
            "\\nUSE `shop`; DEFINER=`admin`@`%` shop.orders\t0000-00-00 00:00:00",
            "2037-01-01 03:00:00\tagent@%");
  }
}
