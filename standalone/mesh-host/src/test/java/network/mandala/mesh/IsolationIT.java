package network.mandala.mesh;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import network.mandala.terminal.file.FileModes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** These tests need bubblewrap, and permission to use it. */
class IsolationIT {
  @TempDir private static Path programs;
  private static Path probe;

  @TempDir private Path folder;
  private Meshes meshes;
  private String app;

  @BeforeAll
  static void compile() throws Exception {
    probe = Meshes.compile("src/test/resources/probe/main.go", programs.resolve("probe"));
  }

  @BeforeEach
  void open() throws Exception {
    meshes = new Meshes(folder);
    app = "-instances 1 -app probe -digest " + meshes.publish(probe, "one");
    Files.writeString(folder.resolve("token"), "first secret");
  }

  @AfterEach
  void close() {
    meshes.close();
  }

  private MeshProcess start(String options) throws Exception {
    return meshes.start("run", app + " " + options).awaitInstances("probe", 1);
  }

  /** The run without isolation shows that each of these paths does lead to a secret. */
  @ParameterizedTest
  @CsvSource({"auto, hidden", "off, readable"})
  void onlyASporeWithoutIsolationReadsTheMeshsKeysAndAnotherAppsFiles(String mode, String expected)
      throws Exception {
    Meshes.mesh("id", "-dir", folder.resolve("run"));
    var mesh = start("-isolation " + mode);
    meshes
        .run("run", app.replace("-app probe", "-app other") + " -file /app/token=token")
        .awaitExit(0);
    var ofMesh = "/proc/" + mesh.process().pid();

    for (var path :
        List.of(
            folder + "/run/machine-key.json",
            folder + "/out/private.key",
            folder + "/run/files/other.json",
            folder + "/token",
            "../../../../machine-key.json",
            "/proc/self/root" + folder + "/run/machine-key.json",
            "/proc/self/cwd/../../../../machine-key.json",
            ofMesh + "/cwd/run/machine-key.json",
            ofMesh + "/environ",
            mesh.workingFolders("other").getFirst() + "/token")) {
      assertThat(
              mesh.shell(
                  "probe", "cat " + path + " >/dev/null 2>&1 && echo readable || echo hidden"))
          .as(path)
          .isEqualTo(expected);
    }
    assertThat(mesh.shell("other", "cat token")).isEqualTo("first secret");
  }

  @Test
  void aSandboxResolvesNamesTrustsCertificatesAndPassesOnSignalsAndExitCodes() throws Exception {
    var mesh = start("-isolation require -nodes 1 -file /etc/ssl/certs/own.pem=token");
    assertThat(mesh.get("/probe/system").body()).contains("127.0.0.1", "roots=true");
    assertThat(mesh.shell("probe", "cat /etc/resolv.conf"))
        .isEqualTo(Files.readString(Path.of("/etc/resolv.conf")).strip());
    assertThat(mesh.shell("probe", "echo by name >>/proc/2/fd/1; mkdir -p a/b; chmod 0 a"))
        .isEmpty();
    mesh.shell("probe", "setsid sleep 600 >/dev/null 2>&1 &");
    var all = mesh.process().descendants().map(ProcessHandle::pid).toList();

    mesh.post("/probe/exit");

    mesh.awaitOutput("ended with status 7");
    MeshProcess.awaitEnd(all);
    eventually().until(() -> mesh.get("/probe/graceful").statusCode() == 200);
    mesh.process().destroy();
    mesh.awaitExit(0);
    assertThat(folder.resolve("run/node-1/probe.log")).content().contains("finished after SIGTERM");
    assertThat(folder.resolve("run/node-1/instances")).isEmptyDirectory();
  }

  @Test
  void theManifestMakesTheProgramsFolderReadOnlyAndAProfileIsReported() throws Exception {
    var manifest =
        Files.writeString(
            folder.resolve("strict.json"),
            """
            {"name": "probe", "version": "v1", "command": "probe",
             "security": {"lsm_profile": "strict", "read_only_fs": true}}
            """);
    app = "-instances 1 -app probe -digest " + meshes.publish(manifest, probe, "probe-v1");

    var mesh = start("-file /app/conf/token=token");

    assertThat(mesh.shell("probe", "touch new")).contains("Read-only file system");
    assertThat(mesh.shell("probe", "touch /tmp/new ~/new; cat conf/token"))
        .isEqualTo("first secret");
    assertThat(mesh.output()).contains("lsm_profile \"strict\" applies only in a cluster");
  }

  @Test
  void changedFilesRollOutAndAFailedUpdateKeepsTheOldOnesAcrossARestart() throws Exception {
    var file = " -file /run/secrets/token=token";
    var mesh = start(file);
    var first = mesh.pids("probe");

    Files.writeString(folder.resolve("token"), "second secret");
    meshes.run("run", app + file).awaitExit(0);

    assertThat(mesh.shell("probe", "cat /run/secrets/token")).isEqualTo("second secret");
    MeshProcess.awaitEnd(first);

    Files.writeString(folder.resolve("token"), "third secret");
    meshes.run("run", "-app probe -digest " + meshes.publish(probe, "crash") + file).awaitExit(1);
    assertThat(meshes.run("run", app + " -file /app/probe=token").awaitExit(1))
        .contains("would hide the signed program");
    mesh.process().destroy();
    assertThat(mesh.awaitExit(0)).doesNotContain("first secret", "second secret", "third secret");

    var resumed = meshes.start("run", "").awaitInstances("probe", 1);
    assertThat(resumed.shell("probe", "cat /run/secrets/token")).isEqualTo("second secret");
    assertThat(meshes.run("run", app).awaitExit(0)).contains("removing its files");
    assertThat(resumed.shell("probe", "cat /run/secrets/token")).contains("No such file");
  }

  @ParameterizedTest
  @CsvSource({"-file /run/token=token", "-max-instances 2"})
  void aRunningMeshOfAnOlderVersionGetsNoOptionThatItWouldIgnore(String option) throws Exception {
    var older = RunFolder.create(folder.resolve("run"));
    Files.writeString(
        older.status(), "{\"edge\":\"http://localhost:8080\",\"apps\":{},\"endpoints\":[]}");

    try (var _ = older.tryLock().orElseThrow()) {
      assertThat(meshes.run("run", app + " " + option).awaitExit(1))
          .contains("runs an older version");
    }

    assertThat(older.messages()).isEmptyDirectory();
  }

  @Test
  void theCommandNamesAnotherMachineThatWouldIgnoreItsFiles() throws Exception {
    var running = RunFolder.create(folder.resolve("run"));
    Files.writeString(running.status(), "{\"isolated\":true,\"machines\":[{\"id\":\"second\"}]}");

    try (var _ = running.tryLock().orElseThrow()) {
      meshes
          .run("run", app + " -file /app/token=token")
          .awaitOutput("The machine second runs an older version");
    }
  }

  @Test
  void withoutAWorkingBubblewrapSporesRunWithAWarningUnlessIsolationIsRequired() throws Exception {
    meshes.setPath(folder);
    assertThat(meshes.start("run", app + " -isolation require").awaitExit(1))
        .contains("Install the package bubblewrap");
    assertThat(meshes.start("run", app + " -file /run/token=token").awaitExit(1))
        .contains("/run/token needs isolation");
    assertThat(folder.resolve("run/messages")).isEmptyDirectory();
    var refusal = "bwrap: setting up uid map: Permission denied";
    var script = "#!/bin/sh\necho " + refusal + " >&2; exit 1\n";
    FileModes.set(Files.writeString(folder.resolve("bwrap"), script), "rwx------");

    var mesh = start("");

    assertThat(mesh.output()).contains("WARN Spores are not isolated", refusal, "Ubuntu 24.04");
    assertThat(meshes.run("run", app + " -isolation require").awaitExit(1))
        .contains("does not isolate spores");
  }
}
