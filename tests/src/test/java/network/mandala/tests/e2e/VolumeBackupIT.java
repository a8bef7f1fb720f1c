package network.mandala.tests.e2e;

import static java.lang.Integer.parseInt;
import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.client.readiness.Readiness;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import network.mandala.admin.backup.SavedVolume;
import network.mandala.crds.project.Project;
import network.mandala.kubernetes.FieldManager;
import network.mandala.text.ShellWords;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What an installation's backup takes from a running agent comes back. */
@Order(TestCluster.LONG_RUNNING)
class VolumeBackupIT {
  @RegisterExtension static final TestProject PROJECT = new TestProject("dumps");
  private static final Pattern ORDER = Pattern.compile("\\((\\d+),_binary '");
  private static String url;
  @TempDir private Path folder;

  private record Backup(int rowsBefore, SavedVolume volume, int rowsAfter) {}

  @BeforeAll
  static void push(@TempDir Path source) throws IOException {
    FieldManager.CLI.merge(
        TestCluster.client().resources(Project.class).withName(PROJECT.name()),
        Map.of("spec", Map.of("quota", Map.of("storage", "30Gi"))));
    Sources.shop(
        source,
        "'agent': {'runAsUser': 1000}, 'storage': {'enabled': true, 'size': '1Gi'}, 'databases': {'mysql': true, 'mongo': true, 'redis': true, 'postgres': true}");
    url = mandala("agent", "push", source.toString(), "-p", PROJECT.name()).ok();
  }

  @Test
  void tenBackupsUnderWritesHaveEveryAcknowledgedRow() throws Exception {
    Web.get(url + "orders/start");
    TestCluster.await().until(() -> acknowledged() > 500);
    var backups = new ArrayList<Backup>();
    for (int i = 0; i < 10; i++) {
      backups.add(new Backup(acknowledged(), save("shop-mysql"), acknowledged()));
    }
    Web.get(url + "orders/stop");

    for (var backup : backups) {
      var ids = orderIds(backup.volume());
      assertThat(backup.rowsAfter()).isGreaterThan(backup.rowsBefore());
      assertThat(ids.size()).isBetween(backup.rowsBefore(), backup.rowsAfter() + 1);
      assertThat(ids).isEqualTo(IntStream.rangeClosed(1, ids.size()).boxed().toList());
    }
    var first = backups.getFirst().volume();
    int rows = orderIds(first).size();
    restore("mysql", first);
    assertThat(Web.awaitWords(url + "orders/stored/" + rows, " of "))
        .isEqualTo(rows + " of " + rows);
  }

  @ParameterizedTest
  @ValueSource(strings = {"mongo", "redis", "postgres"})
  void otherDatabasesComeBackFromTheirDumps(String engine) throws Exception {
    Web.awaitWords(url + engine + "/write/saved", "saved");
    var saved = save("shop-" + engine);
    Web.awaitWords(url + engine + "/write/later", "later");

    restore(engine, saved);

    assertThat(Web.awaitWords(url + engine + "/read", "saved")).isEqualTo("saved");
  }

  @Test
  void privateFilesComeBackWithTheirOwner() throws Exception {
    Web.awaitWords(url + "note/write/saved", "saved");
    var saved = save("shop-data");
    Web.awaitWords(url + "note/write/later", "later");

    saved.restore();

    assertThat(Web.get(url + "note").body()).isEqualTo("saved");
    assertThat(Web.get(url + "note/write/again").body()).isEqualTo("again");
  }

  @Test
  void aSlowReaderGetsTheEndOfACopy() throws Exception {
    var slow = new SlowReader();

    save("shop-data").runBeside("head -c 24000000 /dev/zero", slow);

    assertThat(slow.size()).isEqualTo(24_000_000);
  }

  @Test
  void anUnreadableFileAndABusyLogCostOnlyThemselves() throws Exception {
    Web.awaitWords(url + "note/write/beside", "beside");
    exec("echo 1 >/data/k; chmod 0 /data/k; touch /data/log");
    var writer = inBackground("while [ -e /data/k ]; do date >>/data/log; sleep 0.01; done");
    try {
      TestCluster.await().until(() -> !exec("cat /data/log").isEmpty());

      var saved = saveWithin("shop-data", Duration.ofMinutes(10));

      assertThat(saved.isGood()).as(saved.problem()).isTrue();
      assertThat(saved.problem()).contains("missing (1 in all: k)", "read (1 in all: log)");
      assertThat(saved.loadText()).contains("beside", "./log");
    } finally {
      exec("rm -f /data/k");
      writer.join();
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"wal", "delete"})
  void aSqliteFileUnderAWriterComesBackConsistent(String journal) throws Exception {
    var open = "const db = new (require('node:sqlite').DatabaseSync)('/data/app.db');";
    exec("rm -f /data/app.db* /tmp/writing");
    var writer =
        inBackground(
            node(
                open
                    + """
                    db.exec(`PRAGMA busy_timeout=60000; PRAGMA journal_mode=%s; PRAGMA wal_autocheckpoint=20;
                      CREATE TABLE t (n, b); CREATE INDEX i ON t (b)`);
                    const add = () => db.exec('INSERT INTO t VALUES (1, randomblob(900)), (-1, randomblob(900))');
                    add();
                    fs.writeFileSync('/tmp/writing', '');
                    setInterval(() => fs.existsSync('/tmp/writing') ? add() : process.exit(), 10);
                    """
                        .formatted(journal)));
    SavedVolume saved;
    try {
      TestCluster.await().until(() -> writer.isDone() || exec("ls /tmp").contains("writing"));
      saved = save("shop-data");
    } finally {
      exec("rm -f /tmp/writing");
      writer.join();
    }
    exec("rm /data/app.db*");

    saved.restore();

    var check = "SELECT (SELECT * FROM pragma_integrity_check) || sum(n) AS result FROM t";
    assertThat(exec(node(open + "console.log(db.prepare('%s').get().result)".formatted(check))))
        .isEqualTo("ok0");
  }

  @Test
  void aLockedTableCostsOnlyItsOwnDatabasesTime() throws Exception {
    var holder =
        inBackground(
            node(
                """
                const db = new (require('pg').Client)(process.env.POSTGRES_URL);
                db.connect().then(() => db.query('CREATE TABLE IF NOT EXISTS locked ()'))
                  .then(() => db.query('BEGIN; LOCK TABLE locked')).then(() => {
                    fs.writeFileSync('/tmp/holding', '');
                    setInterval(() => fs.existsSync('/tmp/holding') || process.exit(), 100);
                  });
                """));
    try {
      TestCluster.await().until(() -> holder.isDone() || exec("ls /tmp").contains("holding"));

      var saved = saveWithin("shop-postgres", Duration.ofSeconds(25));

      assertThat(saved.isGood()).isFalse();
      assertThat(saved.problem()).contains("longer than its limit");
    } finally {
      exec("rm -f /tmp/holding");
      holder.join();
    }
  }

  private static String node(String program) {
    return "node --experimental-sqlite --no-warnings -e " + ShellWords.quote(program);
  }

  private static CompletableFuture<String> inBackground(String script) {
    return CompletableFuture.supplyAsync(() -> exec(script), Thread.ofVirtual()::start);
  }

  private static String exec(String script) {
    return CommandLine.mandalaProcess(
            "agent", "exec", "shop", "-p", PROJECT.name(), "--", "sh", "-c", script)
        .ok()
        .strip();
  }

  private SavedVolume saveWithin(String claim, Duration limit) throws Exception {
    var copy = Files.createTempDirectory(folder, claim);
    return new SavedVolume(TestCluster.client(), PROJECT.namespace(), claim, copy, limit);
  }

  private SavedVolume save(String claim) throws Exception {
    return new SavedVolume(
        TestCluster.client(), PROJECT.namespace(), claim, Files.createTempDirectory(folder, claim));
  }

  private static List<Integer> orderIds(SavedVolume saved) throws IOException {
    return ORDER.matcher(saved.loadText()).results().map(row -> parseInt(row.group(1))).toList();
  }

  /** The import replaces all data files when the server starts. */
  private static void restore(String engine, SavedVolume saved) throws Exception {
    assertThat(saved.isDump()).isTrue();
    saved.restore();
    var pod =
        TestCluster.client()
            .pods()
            .inNamespace(PROJECT.namespace())
            .withName("shop-" + engine + "-0");
    var old =
        TestCluster.await()
            .until(
                pod::get,
                found ->
                    found != null
                        && found.getSpec().getInitContainers().stream()
                            .anyMatch(step -> step.getName().equals("import")));
    pod.delete();
    TestCluster.await()
        .until(
            pod::get,
            found ->
                found != null
                    && !found.getMetadata().getUid().equals(old.getMetadata().getUid())
                    && Readiness.isPodReady(found));
  }

  private static int acknowledged() {
    return parseInt(Web.get(url + "orders/acknowledged").body());
  }
}
