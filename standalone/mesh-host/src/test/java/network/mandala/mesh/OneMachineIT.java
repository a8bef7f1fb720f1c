package network.mandala.mesh;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import network.mandala.http.Json;
import network.mandala.identity.spore.SporeKey;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class OneMachineIT {
  @TempDir private static Path programs;
  private static Path probe;

  @TempDir private Path folder;
  private Meshes meshes;

  @BeforeAll
  static void compile() throws Exception {
    probe = Meshes.compile("src/test/resources/probe/main.go", programs.resolve("probe"));
  }

  @BeforeEach
  void open() {
    meshes = new Meshes(folder);
  }

  @AfterEach
  void close() {
    meshes.close();
  }

  private MeshProcess start(String digest, int instances) throws Exception {
    return meshes
        .start("run", "-app probe -digest %s -instances %d".formatted(digest, instances))
        .awaitInstances("probe", instances);
  }

  private String publishExample(String name) throws Exception {
    var source = "../../examples/spores/" + name;
    var program = Meshes.compile(source + "/main.go", programs.resolve(name));
    return meshes.publish(Path.of(source, "spore.json"), program, name + "-v0.1.0");
  }

  @Test
  void theExamplesAnswerInTurnAfterBuildPublishAndRun() throws Exception {
    var mesh =
        meshes
            .start("run", "-app billing -digest " + publishExample("billing"))
            .awaitInstances("billing", 2);
    var added =
        meshes.run("run", "-app frontend -digest " + publishExample("frontend")).awaitExit(0);

    var agents = new ArrayList<String>();
    for (int i = 0; i < 10; i++) {
      var answer = Json.PLAIN.readTree(mesh.get("/billing/hello").body());
      assertThat(answer.path("message").asText()).isEqualTo("Hello from billing");
      agents.add(answer.path("instance").asText());
    }
    assertThat(String.join("", agents)).isIn("node-1node-2".repeat(5), "node-2node-1".repeat(5));
    assertThat(added).contains(mesh.status().path("edge").asText() + "/frontend/ runs");
    var page = mesh.get("/frontend/hello?token=secret", "X-Request-Id", "mine");
    assertThat(page.body()).contains("Hello from frontend");
    assertThat(page.headers().firstValue("X-Mycelium-Edge")).isPresent();
    assertThat(folder.resolve("run/edge.log"))
        .content()
        .contains("\"requestId\":\"mine\",\"app\":\"frontend\"")
        .doesNotContain("secret");
    assertThat(mesh.get("/").body()).isEqualTo("Invalid path\n");
    assertThat(mesh.get("/billing").statusCode()).isEqualTo(308);
    assertThat(mesh.get("/other/").body()).isEqualTo("No endpoints available for app other\n");
  }

  @Test
  void aProgramGetsItsManifestAsTextAndNothingOfTheMesh() throws Exception {
    var mesh = start(meshes.publish(probe, "one"), 1);

    var given = mesh.get("/probe/given", "X-Forwarded-For", "192.0.2.1").body();

    assertThat(given.lines())
        .contains("odd.name=$(id) 'é' \"", "two words; $HOME", "for=127.0.0.1");
    assertThat(given).doesNotContain("SECRET_OF_THE_MESH");
  }

  @Test
  void aKilledOrUnhealthyProcessReturnsAndItsChildrenEnd() throws Exception {
    var mesh = start(meshes.publish(probe, "one"), 1);
    long first = mesh.pids("probe").getFirst();
    long child = mesh.startChild();

    ProcessHandle.of(first).orElseThrow().destroyForcibly();

    MeshProcess.awaitEnd(List.of(first, child));
    eventually().until(() -> mesh.pids("probe"), pids -> pids.size() == 1 && !pids.contains(first));
    long second = mesh.pids("probe").getFirst();
    assertThat(mesh.get("/probe/hello").body()).isEqualTo("one " + mesh.firstPort());

    mesh.get("/probe/sicken");

    MeshProcess.awaitEnd(List.of(second));
    eventually().until(() -> mesh.get("/probe/hello").statusCode() == 200);
    assertThat(mesh.output())
        .contains("(signal 9)", "failed 5 health checks")
        .doesNotContain("-isolation off");
  }

  @Test
  void anUpdateLosesNoRequestAndAFailedOneChangesNothing() throws Exception {
    var two = meshes.publish(probe, "two");
    var broken = meshes.publish(probe, "crash");
    var mesh = start(meshes.publish(probe, "one"), 2);
    var old = mesh.pids("probe");
    var planned = Files.getLastModifiedTime(folder.resolve("run/messages/probe.json")).toMillis();
    var working = mesh.workingFolders("probe");
    var slow = new FutureTask<>(() -> mesh.post("/probe/wait?file=release"));

    var visitors = new Visitors(mesh, mesh, mesh);
    try (visitors) {
      eventually().until(() -> !visitors.answers().isEmpty());
      assertThat(meshes.run("run", "-app probe -digest " + broken).awaitExit(1))
          .contains(
              "is withdrawn",
              "ended with status 1",
              "probe.log",
              "sandbox",
              "-isolation off",
              "secrets");
      assertThat(mesh.pids("probe")).isEqualTo(old);
      assertThat(folder.resolve("run/messages/probe.json")).content().doesNotContain(broken);
      eventually().until(() -> mesh.status().at("/apps/probe/plannedAtMs").asLong() == planned);

      Thread.startVirtualThread(slow);
      var waiting =
          eventually()
              .until(
                  () ->
                      working.stream()
                          .filter(it -> Files.exists(it.resolve("release.waiting")))
                          .toList(),
                  it -> !it.isEmpty());
      var plan = folder.resolve("run/messages/update.json");
      Files.writeString(
          plan,
          "{\"app\": \"probe\", \"digest\": \"%s\", \"min\": 2, \"max\": 4, \"port\": 0}"
              .formatted(two));
      eventually().until(() -> visitors.answers().contains("200 two"));
      Files.createFile(waiting.getFirst().resolve("release"));
      MeshProcess.awaitEnd(old);
    }

    assertThat(slow.get().body()).isEqualTo("one");
    assertThat(visitors.answers()).containsExactlyInAnyOrder("200 one", "200 two");
  }

  @ParameterizedTest
  @ValueSource(ints = {0, 1})
  void anUpdateToMoreInstancesAddsNoneOfTheOldVersion(int instances) throws Exception {
    var old = meshes.publish(probe, "one");
    var mesh = start(old, 1);
    meshes.run("run", "-app probe -instances " + instances + " -digest " + old).awaitExit(0);
    var update = "-app probe -instances 3 -digest ";

    meshes.run("run", update + meshes.publish(probe, "late-crash")).awaitExit(1);
    meshes.run("run", update + meshes.publish(probe, "two")).awaitExit(0);

    assertThat(mesh.output()).containsOnlyOnce(old.substring(0, 8) + " on node-");
    assertThat(mesh.pids("probe")).hasSize(3);
    assertThat(mesh.get("/probe/hello").body()).startsWith("two ");
  }

  @Test
  void loadAddsInstancesUpToTheBudgetAndTheyGoAgain() throws Exception {
    Files.writeString(
        Files.createDirectories(folder.resolve("run/messages")).resolve("probe.json"),
        """
        {"appName":"probe","digest":"%s","min":1,"max":9,"port":0}
        {"appName":"probe","maxInstances":3,"cpu_milli":30,"memory_mb":64}
        """
            .formatted(meshes.publish(probe, "one")));
    Files.createFile(folder.resolve("run/messages/probe.max-9"));
    var mesh = meshes.start("run", "-cooldown 2s").awaitInstances("probe", 1);
    var working = mesh.workingFolders("probe").getFirst();

    mesh.shell("probe", MeshProcess.BURN);

    var added = mesh.awaitInstances("probe", 3).pids("probe").subList(1, 3);
    Files.createFile(working.resolve("rest"));
    mesh.awaitInstances("probe", 1);
    MeshProcess.awaitEnd(added);
    assertThat(mesh.output())
        .contains("to 3 instances")
        .doesNotContainPattern("to [4-9] instances");
  }

  @Test
  void aSingleInstanceOfAnEarlierReleaseGrowsOnlyAfterItsOwnerChoseAMax() throws Exception {
    var digest = meshes.publish(probe, "one");
    var messages = Files.createDirectories(folder.resolve("run/messages"));
    var released =
        """
        {"appName":"probe","digest":"%s","min":1,"max":3,"port":0}
        {"appName":"probe","maxInstances":3,"cpu_milli":30,"memory_mb":512}
        """
            .formatted(digest);
    Files.writeString(messages.resolve("probe.json"), released);
    var growing = " -instances 1 -max-instances 3 -cpu-milli 30 -digest ";
    var mesh =
        meshes
            .start("run", "-cooldown 1s -app other" + growing + digest)
            .awaitInstances("probe", 1)
            .awaitInstances("other", 1);

    mesh.shell("probe", MeshProcess.BURN);
    meshes.run("run", "-app probe" + growing + meshes.publish(probe, "late-crash")).awaitExit(1);

    // The other app grows and shrinks meanwhile, so the load has lasted long enough.
    var working = mesh.workingFolders("other").getFirst();
    mesh.shell("other", MeshProcess.BURN);
    mesh.awaitInstances("other", 3);
    Files.createFile(working.resolve("rest"));
    mesh.awaitInstances("other", 1);
    assertThat(mesh.output()).contains("probe: keeping a single").doesNotContain("probe: scaling");

    meshes.run("run", "-app probe" + growing + digest).awaitExit(0);
    // On a slow machine, the first load may have ended by now.
    mesh.shell("probe", MeshProcess.BURN);
    mesh.awaitOutput("probe: allowing up to 3 instances").awaitInstances("probe", 3);
    assertThat(messages.resolve("probe.json")).hasContent(released);
    meshes.run("run", "-app probe -instances 1 -digest " + digest).awaitExit(0);
    assertThat(messages.toFile().list())
        .containsExactlyInAnyOrder("probe.json", "other.json", "other.max-3");
  }

  @Test
  void scalingUpDoesNotReportACrashFromWhichTheAppHasRecovered() throws Exception {
    var options = "-cooldown 1s -instances 1 -max-instances 2 -cpu-milli 30 -app probe -digest ";
    var mesh =
        meshes.start("run", options + meshes.publish(probe, "one")).awaitInstances("probe", 1);
    var first = mesh.pids("probe");
    mesh.post("/probe/exit");
    eventually().until(() -> mesh.pids("probe"), pids -> !pids.isEmpty() && !pids.equals(first));

    mesh.shell("probe", MeshProcess.BURN);

    eventually()
        .pollInterval(Duration.ofMillis(5))
        .failFast(
            "it reports the old crash",
            () -> mesh.status().at("/apps/probe/state").asText().equals("failed"))
        .until(() -> mesh.pids("probe").size() == 2);
  }

  @Test
  void aBundleThatChangesUnderARunningMeshNeverStarts() throws Exception {
    var digest = meshes.publish(probe, "one");
    var other = meshes.publish(probe, "other");
    var mesh = start(digest, 1);
    var bundle = folder.resolve("repo/" + digest + ".spore");

    Files.copy(
        folder.resolve("repo/" + other + ".spore"), bundle, StandardCopyOption.REPLACE_EXISTING);
    ProcessHandle.of(mesh.pids("probe").getFirst()).orElseThrow().destroyForcibly();

    mesh.awaitOutput("was changed: its digest is " + other).awaitInstances("probe", 0);
    assertThat(mesh.get("/probe/hello").statusCode()).isEqualTo(503);
  }

  @Test
  void whatCannotRunEndsTheCommandAndLeavesNoPlan() throws Exception {
    var digest = meshes.publish(probe, "one");
    var app = "-app probe -digest " + digest;
    var stranger = SporeKey.generate(new SecureRandom()).publicKey().base64();

    assertThat(meshes.start("run", app + " -trust " + stranger).awaitExit(1))
        .contains("which no -trust names");
    try (var taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
      assertThat(meshes.start("run", app + " -edge 127.0.0.1:" + taken.getLocalPort()).awaitExit(1))
          .contains("cannot listen on port " + taken.getLocalPort());
    }
    var bundle = folder.resolve("repo/" + digest + ".spore");
    var bytes = Files.readAllBytes(bundle);
    bytes[bytes.length / 2] ^= 1;
    Files.write(bundle, bytes);
    assertThat(meshes.start("run", app).awaitExit(1)).contains("is not a valid spore");

    assertThat(folder.resolve("run/messages")).isEmptyDirectory();
  }

  @Test
  void aPlanWaitsForItsBudgetStaysWithinItAndEndsWithItsFile() throws Exception {
    var digest = meshes.publish(probe, "one");
    var mesh = meshes.start("run", "").awaitOutput("Apps answer");
    var messages = folder.resolve("run/messages");

    Files.writeString(
        messages.resolve("plan.json"),
        "{\"appName\":\"probe\",\"digest\":\"%s\",\"min\":5,\"max\":5,\"port\":0}"
            .formatted(digest));
    mesh.awaitOutput("its Plan waits for a Budget");
    Files.writeString(
        messages.resolve("budget.json"),
        "{\"appName\":\"probe\",\"maxInstances\":2,\"cpu_milli\":500,\"memory_mb\":256}");
    var pids = mesh.awaitInstances("probe", 2).pids("probe");
    Files.writeString(
        messages.resolve("endpoints.json"),
        """
        {"appName": "alias", "url": "%1$s/probe", "nodeID": "elsewhere"}
        {"appName": "circle", "url": "%1$s/circle", "nodeID": "elsewhere"}
        """
            .formatted(mesh.status().path("edge").asText()));

    assertThat(mesh.awaitEndpoints(4).get("/alias/hello").body()).startsWith("one ");
    assertThat(mesh.get("/circle/hello").statusCode()).isEqualTo(503);
    Files.delete(messages.resolve("plan.json"));
    MeshProcess.awaitEnd(pids);
  }

  @ParameterizedTest
  @ValueSource(strings = {"-isolation require", "-isolation off"})
  void noProcessOutlivesTheMeshWhetherItIsKilledOrStopped(String isolation) throws Exception {
    var killed =
        meshes
            .start("run", isolation + " -app probe -digest " + meshes.publish(probe, "one"))
            .awaitInstances("probe", 2);
    var pids = new ArrayList<>(killed.pids("probe"));
    pids.add(killed.startChild());

    killed.process().destroyForcibly().waitFor();

    MeshProcess.awaitEnd(pids);
    var resumed =
        meshes.start("run", isolation).awaitOutput("Apps answer").awaitInstances("probe", 2);
    pids = new ArrayList<>(resumed.pids("probe"));
    pids.add(resumed.startChild());

    resumed.process().destroy();

    assertThat(resumed.awaitExit(0)).contains("Stopped");
    MeshProcess.awaitEnd(pids);
    assertThat(folder.resolve("run/node-1/instances")).isEmptyDirectory();
  }
}
