package network.mandala.admin.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static network.mandala.admin.backup.BackupStoreTest.COPIED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mandala.admin.backup.BackupManifest.Volume;
import network.mandala.text.ShellWords;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The script that packs a volume, with the real tar and SQLite, and without root's privileges. */
class VolumeArchiveIT {
  private static final Duration PATIENCE = Duration.ofMinutes(2);

  /** It keeps the sum of all rows, and touches pages at both ends of the file. */
  private static final String TRANSACTION =
      "BEGIN IMMEDIATE; UPDATE t SET n = n + iif(id % 2, 1, -1), b = randomblob(200) WHERE id IN"
          + " (SELECT c * 14 % 1000 + value FROM meta, generate_series(1, 2));"
          + " UPDATE meta SET c = c + 1; COMMIT; SELECT c FROM meta;";

  private static final String TRANSACTIONS =
      "while echo '%s'; do sleep 0.005; done | ".formatted(TRANSACTION);

  private final List<Process> writers = new ArrayList<>();
  @TempDir Path scratch;
  private Path volume;
  private Path restored;

  @BeforeEach
  void createVolume() throws IOException {
    Files.setPosixFilePermissions(scratch, PosixFilePermissions.fromString("rwxrwxrwx"));
    volume = scratch.resolve("volume");
    restored = scratch.resolve("restored");
    run(scratch, "mkdir volume");
  }

  @AfterEach
  void stopWriters() throws InterruptedException {
    for (var writer : writers) {
      var children = writer.descendants().toList();
      writer.destroyForcibly().waitFor();
      children.forEach(ProcessHandle::destroyForcibly);
      children.forEach(child -> child.onExit().join());
    }
  }

  @Test
  void aQuietVolumeComesBackAsItWas() throws IOException {
    run(
        volume,
        """
        mkdir -p lost+found empty 'a b/fixed'; echo 1 >lost+found/x; echo 2 >./--help; echo 3 >'back\\tslash'
        echo 4 >"$(printf 'two\\nlines')"; ln ./--help hard; ln -s nowhere link; mkfifo pipe; truncate -s 1G sparse
        sqlite3 'a b/fixed/x\\t.db' 'CREATE TABLE t (n)'; chmod 555 'a b/fixed'
        """);
    var list = "find . -mindepth 1 ! -path './lost+found*' -printf '%p %y %m %n %l %Ts\\n' | sort";

    assertThat(copyAndRestore()).isEqualTo(COPIED);

    assertThat(run(restored, list)).isEqualTo(run(volume, list));
    assertThat(restored.resolve("lost+found")).doesNotExist();
    assertThat(restored.resolve("sparse")).hasSize(1 << 30);
  }

  @Test
  void anUnreadableFileOrFolderCostsOnlyItselfAndIsNamed() throws IOException {
    run(volume, "echo 1 >k; echo 2 >kept; mkdir 'd: é'; echo 3 >'d: é/x'; chmod 0 k 'd: é'");

    var copy = copyAndRestore();

    assertThat(restored.resolve("kept")).hasContent("2");
    assertThat(copy.isFresh()).isTrue();
    assertThat(copy.problem())
        .isEqualTo("was copied, but unreadable files are missing (2 in all: d: é, k)");
  }

  @Test
  void aCopyWithoutAnyFileIsNotGoodAndItsAccountIsShort() throws IOException {
    run(volume, "for i in $(seq 300); do echo >\"$(printf '%0200d\\033[2J' $i)\"; done; chmod 0 *");

    var copy = copyAndRestore();

    assertThat(copy.hasFailed()).isTrue();
    assertThat(copy.problem()).contains("300 in all").doesNotContain("\033").hasSizeLessThan(400);
  }

  @Test
  void aBusyLogIsCopiedAndNamed() throws IOException {
    run(volume, "echo 2 >kept");
    write("while :; do echo line >>log; sleep 0.005; done");
    await().atMost(PATIENCE).until(() -> volume.resolve("log").toFile().length() > 0);

    var copy = await().atMost(PATIENCE).until(this::copyAndRestore, it -> !it.equals(COPIED));

    assertThat(copy.isFresh()).isTrue();
    assertThat(copy.problem()).endsWith("changed while they were read (1 in all: log)");
    assertThat(restored.resolve("log")).content(UTF_8).startsWith("line\n");
    assertThat(restored.resolve("kept")).hasContent("2");
  }

  @Test
  void aFileThatChangesAgainAfterItWasReadIsNamed() throws IOException {
    run(
        scratch,
        """
        mkdir bin
        printf '#!/bin/sh\\nsleep 0.1; echo line >>log; exec %s "$@"\\n' "$(command -v find)" >bin/find
        chmod +x bin/find
        """);

    assertThat(copyAndRestore().problem()).endsWith("changed while they were read (1 in all: log)");
  }

  /** 40 MB are more than the script buffers. Between two connections, there is no log. */
  @ParameterizedTest
  @CsvSource({
    "wal, 4, one connection",
    "wal, 40, one connection",
    "wal, 40, many connections",
    "delete, 40, one connection",
    "persist, 4, many connections"
  })
  void aDatabaseUnderAWriterComesBackConsistent(String journal, int megabytes, String connections)
      throws IOException {
    createDatabase(journal, megabytes);
    var sqlite =
        "sqlite3 -bail -cmd '.timeout 100000' -cmd 'PRAGMA journal_mode=%s; PRAGMA synchronous=off; PRAGMA wal_autocheckpoint=10' app.db"
            .formatted(journal);
    var writer =
        write(
            connections.startsWith("one")
                ? TRANSACTIONS + sqlite
                : "while %s '%s'; do :; done".formatted(sqlite, TRANSACTION));

    for (int round = 0, last = 0; round < 2; round++) {
      int earlier = last;
      last = await().atMost(PATIENCE).until(this::commits, commits -> commits > earlier + 20);

      var copy = copyAndRestore();

      assertThat(copy.isFresh()).as(copy.problem()).isTrue();
      assertThat(run(restored, "sqlite3 app.db 'PRAGMA integrity_check; SELECT sum(n) FROM t'"))
          .isEqualTo("ok\n0");
      assertThat(Integer.parseInt(run(restored, "sqlite3 app.db 'SELECT c FROM meta'")))
          .isGreaterThanOrEqualTo(last);
    }
    assertThat(writer.isAlive()).isTrue();
  }

  /** The reader of the archive pauses until the writer has committed. */
  @Test
  void aSlowCopyLetsAWaitingWriterCommit() throws IOException {
    createDatabase("delete", 0);
    run(volume, "sqlite3 app.db 'INSERT INTO filler VALUES (randomblob(40000000))'");

    var written =
        run(
            volume,
            "sh -c %s | { head -c 1 >/dev/null; sqlite3 -cmd '.timeout 30000' app.db %s; cat >/dev/null; }"
                .formatted(
                    ShellWords.quote(VolumeArchive.script(volume.toString())),
                    ShellWords.quote(TRANSACTION)));

    assertThat(written).isEqualTo("1");
  }

  @Test
  void aDatabaseWhoseWriterTakesNoLocksIsNamedAndNotGood() throws IOException {
    createDatabase("delete", 20);
    write(TRANSACTIONS + "sqlite3 -cmd 'PRAGMA synchronous=off' 'file:app.db?nolock=1'");

    var copy = await().atMost(PATIENCE).until(this::copyAndRestore, Volume::hasFailed);

    assertThat(copy.problem()).contains("may be damaged (1 in all: app.db)");
  }

  @Test
  void aDatabaseThatAnIdleProgramKeepsLockedIsCopied() throws IOException {
    createDatabase("wal", 0);
    write(
        "{ echo 'PRAGMA locking_mode=exclusive; UPDATE meta SET c = 7; SELECT c FROM meta;'; sleep 600; } | sqlite3 app.db");
    await().atMost(PATIENCE).until(() -> commits() == 7);

    assertThat(copyAndRestore()).isEqualTo(COPIED);

    assertThat(run(restored, "sqlite3 app.db 'PRAGMA integrity_check; SELECT c FROM meta'"))
        .isEqualTo("ok\n7");
  }

  private void createDatabase(String journal, int megabytes) throws IOException {
    run(
        volume,
        """
        sqlite3 app.db 'PRAGMA journal_mode=%s; PRAGMA synchronous=off; CREATE TABLE t (id INTEGER PRIMARY KEY, n, b);
          INSERT INTO t SELECT value, 0, randomblob(200) FROM generate_series(1, 1000);
          CREATE TABLE filler AS SELECT zeroblob(%d * 1000000); CREATE INDEX i ON t (b); CREATE TABLE meta AS SELECT 0 c'
        """
            .formatted(journal, megabytes));
  }

  /** As many as the writer has printed. */
  private int commits() throws IOException {
    var last = run(scratch, "tail -n 20 written | grep -x '[0-9]*' | sort -n | tail -n 1");
    return last.isEmpty() ? 0 : Integer.parseInt(last);
  }

  /** With longer locks, so that the result does not depend on the speed of the machine. */
  private Volume copyAndRestore() throws IOException {
    var report =
        run(
            scratch,
            "PATH=$PWD/bin:$PATH WRITERS_WAIT_SECONDS=60 sh -c %s 2>&1 >copy.tar.gz"
                .formatted(ShellWords.quote(VolumeArchive.script(volume.toString()))));
    run(
        scratch,
        "rm -rf restored; mkdir restored; tar --extract --gzip --preserve-permissions --strip-components=1 --directory restored <copy.tar.gz");
    return VolumeArchive.parse(report).describe(COPIED);
  }

  private Process write(String script) throws IOException {
    var output = Redirect.to(scratch.resolve("written").toFile());
    writers.add(shell(volume, script).redirectOutput(output).start());
    return writers.getLast();
  }

  private static String run(Path folder, String script) throws IOException {
    var process = shell(folder, script).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8).strip();
    assertThat(process.onExit().join().exitValue()).as(output).isZero();
    return output;
  }

  /** Through a file, because Java encodes arguments by the locale. */
  private static ProcessBuilder shell(Path folder, String script) throws IOException {
    var file = Files.writeString(Files.createTempFile("script", ".sh"), "rm \"$0\"\n" + script);
    var command = new ArrayList<>(List.of("sh", file.toString()));
    if (System.getProperty("user.name").equals("root")) {
      Files.setAttribute(file, "unix:uid", 65534);
      command.addAll(0, List.of("setpriv", "--reuid=65534", "--regid=65534", "--clear-groups"));
    }
    var builder = new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
    builder.environment().put("HOME", folder.toString());
    return builder;
  }
}
