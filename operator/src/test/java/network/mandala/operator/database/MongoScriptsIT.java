package network.mandala.operator.database;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.file.StandardCopyOption.REPLACE_EXISTING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.zip.GZIPInputStream;
import network.mandala.crds.agent.Database;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** MongoDB's scripts with the real server. */
class MongoScriptsIT {

  private static final Path EVERYTHING =
      Path.of("src/test/resources/network/mandala/operator/database/mongo-everything.txt");
  private static final String MONGODUMP =
      "mongodump --host=$DATABASE_HOST -u $DATABASE_USER -p $DATABASE_PASSWORD --authenticationDatabase=admin --quiet --archive ";
  private static final String OLD_BACKUP = "20260301T031700Z";
  private static final int CHUNK_BYTES = 255 * 1024;

  private LocalDatabase database;

  @BeforeEach
  void prepare() throws IOException {
    database = new LocalDatabase(DatabaseEngine.MONGO, new Database(null, null, null, null));
  }

  @AfterEach
  void stop() throws IOException {
    database.close();
  }

  @Test
  void everythingComesBackFromABackupAnExportAndAnInstallationsBackup() throws Exception {
    database.start();
    fill();
    var saved = contents(database);
    var backup = database.backup();
    var export = database.export();
    var dump = database.installationDump();
    run("agent {insert: later, documents: [{}]}", "later {create: later}", "shop {drop: log}");
    run("shop {dropUser: clerk}", "admin {createUser: later, pwd: later, roles: []}");

    database.restore(backup).succeeded();

    assertThat(contents(restarted(database))).isEqualTo(saved);
    // The other servers have other passwords in their Secrets.
    try (var other = LocalDatabase.started(DatabaseEngine.MONGO)) {
      run(other, "later {create: later}");
      other.importDump(export).succeeded();
      assertThat(contents(restarted(other))).isEqualTo(saved);
      try (var clerk = new MongoClient(other, "shop", "clerk", "clerks-password")) {
        assertThat(clerk.documents("shop", "{find: customers}")).hasSize(2);
      }
    }
    try (var other = LocalDatabase.startedFrom(DatabaseEngine.MONGO, dump)) {
      assertThat(contents(other)).isEqualTo(saved);
    }
  }

  /** As when its Job is deleted at the last moment, or a later request replaces it and fails. */
  @Test
  void aRestoreThatTheOperatorHasNotSeenSucceedReplacesNothingAndIsCleanedUp() throws Exception {
    var backup = database.start().backup();
    database.job(DatabaseTask.RESTORE, backup).succeeded();
    run("agent {insert: later, documents: [{_id: 1}]}");
    var withLaterWrites = contents(database);

    assertThat(contents(restarted(database))).isEqualTo(withLaterWrites);

    assertThat(loadedFolders()).as("its Job may yet be seen to succeed").hasSize(1);
    Files.setLastModifiedTime(loadedFolders().getFirst(), FileTime.from(Instant.EPOCH));
    assertThat(contents(restarted(database))).isEqualTo(withLaterWrites);
    assertThat(loadedFolders()).isEmpty();
  }

  @Test
  void aRestoreIsAppliedOnceAndAJobOfAnEarlierReleaseIsStillApplied() throws Exception {
    var backup = database.start().backup();
    var saved = contents(database);
    database.job(DatabaseTask.RESTORE, backup).succeeded();
    run("agent {create: later}");

    database.restore(backup, "first").succeeded();

    assertThat(contents(restarted(database))).isEqualTo(saved);
    assertThat(loadedFolders()).isEmpty();
    // Its ID would restart nothing.
    assertThat(database.restore(backup, "first").terminationMessage()).contains("the same ID");
    assertThat(loadedFolders()).isEmpty();

    run("agent {create: later}");
    database.job(DatabaseTask.RESTORE, backup).succeeded();
    var loaded = loadedFolders().getFirst();
    Files.move(loaded, loaded.resolveSibling("mongodb.restore"));
    assertThat(contents(restarted(database))).isEqualTo(saved);
  }

  /** Drivers send back the last signed time, and refuse a primary of an older election. */
  @Test
  void aRestoredServerIsTheSameOneToADriverThatStaysRunning() throws Exception {
    var backup = database.start().backup();
    var before = signedHello(restarted(database));
    var time = (Map<?, ?>) before.get("$clusterTime");
    var signature = (Map<?, ?>) time.get("signature");
    var signedTime =
        ", $clusterTime: {clusterTime: {$bson: '%s'}, signature: {hash: {$bson: '%s'}, keyId: %s}}"
            .formatted(time.get("clusterTime"), signature.get("hash"), signature.get("keyId"));

    database.restore(backup).succeeded();

    assertThat(signedHello(restarted(database)))
        .extractingByKey("$clusterTime")
        .extracting("signature.keyId")
        .isEqualTo(signature.get("keyId"));
    assertThat(hello(database, signedTime).get("electionId").toString())
        .isGreaterThan(before.get("electionId").toString());
  }

  @Test
  void theOnlyDatabaseOfAForeignDumpGetsTheNameInTheUrlUnlessTheProgramUsesItsOwn()
      throws Exception {
    database.start();
    run(
        "shop {insert: orders, documents: [{_id: 1}]}",
        "shop {create: open, viewOn: orders, pipeline: []}",
        "shop {create: readings, timeseries: {timeField: at}}",
        "shop {insert: readings, documents: [{at: {$bson: '09 0000000090010000'}}]}");
    var saved = contents(database);
    var foreign = dump("--db=shop --gzip");
    var own = database.export();

    assertThat(imported(foreign)).contains("keep their names: shop.");
    assertThat(contents(database)).isEqualTo(saved);

    run("shop {dropDatabase: 1}");
    assertThat(imported(foreign)).contains("'shop' is named 'agent' here");
    assertThat(contents(database).toString())
        .isEqualTo(saved.toString().replace("shop.", "agent."));

    assertThat(imported(own)).contains("keep their names: shop.");
    assertThat(contents(database)).isEqualTo(saved);
  }

  @Test
  void aDumpWithAnOplogHasTheWritesThatWereMadeWhileItRan() throws Exception {
    database.start();
    run("agent {insert: orders, documents: [{_id: 1, data: {$random: 9000000}}]}");
    // Its output is not read beyond the first document until the write is done.
    var pod =
        database.run(
            MONGODUMP
                + "--oplog | { head -c 1000000; : >/backups/begun; until [ -e /backups/written ]; do sleep 0.1; done; cat; } | gzip -1",
            Path.of("/dev/null"));
    await().forever().until(() -> !pod.process().isAlive() || Files.exists(backups("begun")));
    run("later {insert: orders, documents: [{_id: 2}]}");
    Files.createFile(backups("written"));
    var saved = contents(database);

    imported(pod.succeeded().outputFile());

    assertThat(contents(database)).isEqualTo(saved);
  }

  @Test
  void whatEarlierReleasesWroteStillLoads() throws Exception {
    database.start();
    run("agent {insert: orders, documents: [{_id: 1}]}", "shop {create: orders}");
    var saved = contents(database);
    var backupOfOneDatabase = dump("--db=agent --gzip");
    var backup = dump("--gzip");
    var export = dump("--db=agent | gzip -1");
    var installationDump = dump("--numParallelCollections=1 | gzip -1");
    run("shop {createUser: clerk, pwd: clerks-password, roles: [read]}", "other {create: orders}");
    var withLaterDatabases = contents(database);
    run("agent {insert: orders, documents: [{_id: 2}]}", "agent {create: later}");

    var restore = restore(backupOfOneDatabase).succeeded();
    assertThat(restore.notes())
        .singleElement()
        .asString()
        .contains("only the database 'agent'", "when the restore began");
    assertThat(contents(restarted(database))).isEqualTo(withLaterDatabases);

    restore(backup).succeeded();
    assertThat(contents(restarted(database))).isEqualTo(saved);

    try (var other = LocalDatabase.startedFrom(DatabaseEngine.MONGO, installationDump)) {
      assertThat(contents(other)).isEqualTo(saved);
    }

    assertThat(imported(export)).isEmpty();
    saved.keySet().removeIf(name -> name.startsWith("shop."));
    assertThat(contents(database)).isEqualTo(saved);
  }

  @Test
  void aCutEmptyOrForeignDumpChangesNothing() throws Exception {
    database.start();
    run("agent {insert: a, documents: [{_id: 1}]}", "agent {insert: b, documents: [{_id: 1}]}");
    String whole;
    try (var in = new GZIPInputStream(Files.newInputStream(database.export()))) {
      whole = new String(in.readAllBytes(), ISO_8859_1);
    }
    // Four bytes 255 end each block, and the last collection has two: its documents, and its end.
    var blocks = whole.split("(?<=\377{4})(?!\377)", -1);
    int last = blocks[blocks.length - 2].length() + blocks[blocks.length - 3].length();
    run("agent {insert: later, documents: [{_id: 1}]}");
    var before = contents(database);

    assertThat(refusal(gzip(whole.substring(0, 100)))).contains("cut off");
    assertThat(refusal(gzip(whole.substring(0, whole.length() - last)))).contains("cannot load");
    assertThat(refusal(gzip(whole.substring(0, whole.length() - 10)))).contains("cannot load");
    assertThat(refusal(gzip("CREATE TABLE a (b int);"))).contains("mongodump --archive");
    assertThat(refusal(dump("--db=misspelled --gzip"))).contains("has no collections");
    assertThat(restore(gzip(whole.substring(0, whole.length() - 10))).exitCode()).isNotZero();

    assertThat(contents(restarted(database))).isEqualTo(before);
  }

  @Test
  void aDumpThatIsTooLargeChangesNothingAndNamesTheSetting() throws Exception {
    Path large;
    try (var other = LocalDatabase.started(DatabaseEngine.MONGO)) {
      for (int i = 0; i < 4; i++) {
        run(other, "agent {insert: large, documents: [{data: {$random: 9000000}}]}");
      }
      large = Files.copy(other.export(), database.pods().newFile(), REPLACE_EXISTING);
    }
    database.pods().limit("data", 500 * 1024);
    database.pods().limit("backups", 60 * 1024);
    database.start();
    run("agent {insert: orders, documents: [{_id: 1}]}");
    var before = contents(database);
    var data = database.pods().volume("data");
    var filler = data.resolve("filler");
    long room = data.toFile().getUsableSpace() - 30_000_000;
    assertThat(new ProcessBuilder("fallocate", "-l", "" + room, "" + filler).start().waitFor())
        .isZero();

    assertThat(refusal(large)).contains("the volume of backups");
    assertThat(restore(large).terminationMessage()).contains("databases.mongo.size");

    assertThat(data.resolve("mongodb.unpacked")).doesNotExist();
    Files.delete(filler);
    assertThat(contents(restarted(database))).isEqualTo(before);
  }

  private void fill() throws Exception {
    run(Files.readAllLines(EVERYTHING).stream().skip(1).toArray(String[]::new));
    // A file of 40 MB, as drivers store it in GridFS.
    int chunks = 40 * 1024 * 1024 / CHUNK_BYTES;
    try (var client = new MongoClient(database)) {
      for (int n = 0; n < chunks; n++) {
        client.run(
            "agent",
            "{insert: fs.chunks, documents: [{files_id: 1, n: %d, data: {$random: %d, seed: %d}}]}"
                .formatted(n, CHUNK_BYTES, n));
      }
      client.run(
          "agent",
          "{insert: fs.files, documents: [{_id: 1, filename: film, length: %d, chunkSize: %d}]}"
              .formatted(chunks * CHUNK_BYTES, CHUNK_BYTES));
    }
  }

  /** MongoDB loads its keys in the background, and answers without a signed time until then. */
  private static Map<String, Object> signedHello(LocalDatabase server) {
    return await().until(() -> hello(server, ""), answer -> answer.containsKey("$clusterTime"));
  }

  private static Map<String, Object> hello(LocalDatabase server, String fields) throws Exception {
    try (var client = new MongoClient(server)) {
      client.run("admin", "{listDatabases: 1" + fields + "}");
      return client.run("admin", "{hello: 1}");
    }
  }

  /** Returns the notes. */
  private String imported(Path dump) {
    var stage = database.stage(dump).succeeded();
    database.restore(stage.output().lines().toList().getLast()).succeeded();
    restarted(database);
    return String.join("\n", stage.notes());
  }

  private String refusal(Path dump) {
    var stage = database.stage(dump);
    assertThat(stage.exitCode()).isNotZero();
    return stage.errors();
  }

  private LocalPod restore(Path backup) throws IOException {
    Files.write(backups(OLD_BACKUP), Files.readAllBytes(backup));
    return database.restore(OLD_BACKUP);
  }

  private List<Path> loadedFolders() throws IOException {
    try (var files = Files.list(database.pods().volume("data"))) {
      return files.filter(file -> file.getFileName().toString().contains(".restore")).toList();
    }
  }

  private Path backups(String name) {
    return database.pods().volume("backups").resolve(name);
  }

  private Path dump(String options) {
    return database.run(MONGODUMP + options, Path.of("/dev/null")).succeeded().outputFile();
  }

  private Path gzip(String bytes) throws IOException {
    return database.gzip(new ByteArrayInputStream(bytes.getBytes(ISO_8859_1)));
  }

  private void run(String... lines) throws Exception {
    run(database, lines);
  }

  /** Each line is a database and a command for it. */
  private static void run(LocalDatabase server, String... lines) throws Exception {
    try (var client = new MongoClient(server)) {
      for (var line : lines) {
        var parts = line.split(" ", 2);
        client.run(parts[0], parts[1]);
      }
    }
  }

  private static Map<String, Object> contents(LocalDatabase server) throws Exception {
    try (var client = new MongoClient(server)) {
      return client.contents();
    }
  }

  /** The operator does this after each restore. */
  private static LocalDatabase restarted(LocalDatabase server) {
    server.server().terminate();
    return server.start();
  }
}
