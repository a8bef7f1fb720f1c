package network.mandala.mesh;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.p2p.P2pProgram;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each machine is a process with a folder, a repository and a libp2p host of its own. */
class SeveralMachinesIT {
  @TempDir private static Path programs;
  private static Path probe;

  @TempDir private Path folder;
  private Meshes meshes;

  @BeforeAll
  static void compile() throws Exception {
    P2pProgram.find();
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

  private String id(String machine) {
    return Meshes.mesh("id", "-dir", folder.resolve(machine));
  }

  private MeshProcess start(String machine, String trusted, String options) throws Exception {
    var network =
        " -listen 127.0.0.1:0 -trust %s -trust-peer %s".formatted(meshes.signer(), id(trusted));
    return meshes.start(machine, options + network).awaitOutput("Apps answer");
  }

  private static String dialing(MeshProcess other) throws Exception {
    var port = Pattern.compile("/tcp/(\\d+)").matcher(other.output()).results().findFirst();
    return " -peer 127.0.0.1:" + port.orElseThrow().group(1);
  }

  @Test
  void machinesShareAnAppUpdateItTogetherAndTakeOverFromOneThatDies() throws Exception {
    var two = meshes.publish(probe, "two");
    var a =
        start("a", "b", "-app probe -digest " + meshes.publish(probe, "one"))
            .awaitInstances("probe", 2);

    var visitors = new Visitors(a);
    MeshProcess b;
    try (visitors) {
      b = start("b", "a", "-repo empty" + dialing(a)).awaitInstances("probe", 1);
      a.awaitInstances("probe", 1).awaitEndpoints(2);
      int port = b.firstPort();
      long onB = b.pids("probe").getFirst();
      eventually().until(() -> a.get("/probe/hello").body().equals("one " + port));

      meshes.run("a", "-app probe -digest " + two).awaitExit(0);

      MeshProcess.awaitEnd(List.of(onB));
      eventually().until(() -> visitors.answers().contains("200 two"));
    }
    assertThat(visitors.answers()).containsExactlyInAnyOrder("200 one", "200 two");

    a.process().destroyForcibly();

    b.awaitOutput("is silent").awaitInstances("probe", 2).awaitEndpoints(2);
    assertThat(b.get("/probe/hello").body()).startsWith("two ");
  }

  @Test
  void anUpdateToMoreInstancesStartsTheOldVersionOnNoOtherMachine() throws Exception {
    var old = meshes.publish(probe, "one");
    var a = start("a", "b", "-app probe -digest " + old);
    var b = start("b", "a", dialing(a)).awaitInstances("probe", 1);
    a.awaitInstances("probe", 1).awaitEndpoints(2);
    meshes.run("a", "-app probe -instances 1 -digest " + old).awaitExit(0);
    a.awaitEndpoints(1);
    b.awaitEndpoints(1);
    var idle = a.pids("probe").isEmpty() ? a : b;
    var before = idle.output();

    meshes
        .run(
            idle.folder().getFileName().toString(),
            "-app probe -digest " + meshes.publish(probe, "late-crash"))
        .awaitExit(1);

    assertThat(idle.output().substring(before.length()))
        .contains("scaling from 1 to 2")
        .doesNotContain("serves at");
    assertThat(idle.get("/probe/hello").body()).startsWith("one ");
  }

  @Test
  void loadOnOneMachineAddsInstancesOnBothAndTheyGoAgain() throws Exception {
    var digest = meshes.publish(probe, "one");
    var a =
        start("a", "b", "-cooldown 2s -cpu-milli 30 -max-instances 4 -app probe -digest " + digest);
    var b = start("b", "a", "-cooldown 2s" + dialing(a)).awaitInstances("probe", 1);
    a.awaitInstances("probe", 1).awaitEndpoints(2);
    var working = new ArrayList<>(a.workingFolders("probe"));
    working.addAll(b.workingFolders("probe"));

    a.shell("probe", MeshProcess.BURN);

    a.awaitInstances("probe", 2);
    b.awaitInstances("probe", 2);
    for (var each : working) {
      Files.createFile(each.resolve("rest"));
    }
    a.awaitInstances("probe", 1);
    b.awaitInstances("probe", 1);
  }

  @Test
  void filesReachOnlyTrustedMachinesAndOutlastTheirAuthor() throws Exception {
    Files.writeString(folder.resolve("token"), "the secret");
    var a =
        start(
            "a", "b", "-file /run/token=token -app probe -digest " + meshes.publish(probe, "one"));
    var stranger = start("stranger", "a", dialing(a));
    stranger.awaitOutput("no machine that trusts this one has its files").process().destroy();
    assertThat(folder.resolve("stranger/files")).doesNotExist();
    var b = start("b", "a", dialing(a)).awaitInstances("probe", 1);

    for (var mesh : List.of(a, b)) {
      mesh.process().destroy();
      mesh.awaitExit(0);
    }

    var alone = start("b", "a", "").awaitInstances("probe", 2);
    assertThat(alone.shell("probe", "cat /run/token")).isEqualTo("the secret");
  }

  @Test
  void aMachineWithoutInstancesCopiesTheFilesAndDeletesThemWithThePlan() throws Exception {
    Files.writeString(folder.resolve("token"), "the secret");
    var a =
        start(
            "a",
            "b",
            "-instances 0 -file /run/token=token -app probe -digest "
                + meshes.publish(probe, "one"));
    var copies = start("b", "a", dialing(a)).folder().resolve("files/copies");
    eventually().untilAsserted(() -> assertThat(copies).isNotEmptyDirectory());

    Files.delete(folder.resolve("a/messages/probe.json"));

    eventually().untilAsserted(() -> assertThat(copies).isEmptyDirectory());
  }

  @Test
  void anUpdateWarnsOfAMachineThatKeepsOldFilesAndOfFilesThatItRemoves() throws Exception {
    Files.writeString(folder.resolve("token"), "the secret");
    var app = "-app probe -digest " + meshes.publish(probe, "one");
    var a = start("a", "b", app);
    var b = start("b", "a", "-isolation off" + dialing(a)).awaitInstances("probe", 1);
    a.awaitInstances("probe", 1).awaitEndpoints(2);

    assertThat(meshes.run("a", app + " -file /run/token=token").awaitExit(0))
        .contains(id("b") + " does not isolate spores");
    a.awaitOutput("an instance failed on the machine " + id("b"));
    assertThat(meshes.run("a", app + " -file /app/token=token").awaitExit(0))
        .doesNotContain("WARN");
    assertThat(meshes.run("b", app).awaitExit(0)).contains("removing its files");

    b.process().destroy();
    b.awaitExit(0);
    Files.delete(folder.resolve("b/messages/probe.json"));
    assertThat(start("b", "a", app).output()).contains("removing its files");
  }

  @Test
  void bothMachinesWarnOnceWhenANewOnesPlanRemovesFiles() throws Exception {
    Files.writeString(folder.resolve("token"), "the secret");
    var app = "-app probe -digest " + meshes.publish(probe, "one");
    var warning = "WARN probe: its latest Plan has no files";
    var a = start("a", "b", app + " -file /run/token=token").awaitInstances("probe", 2);
    assertThat(a.output()).doesNotContain(warning);

    var b = start("b", "a", app + dialing(a));

    for (var mesh : List.of(a, b)) {
      mesh.awaitOutput(warning).awaitInstances("probe", 1);
      assertThat(mesh.output()).containsOnlyOnce(warning);
    }
  }

  @Test
  void aMachineThatIsNotTrustedGivesNeitherPlanNorEndpoint() throws Exception {
    var digest = meshes.publish(probe, "one");
    var stranger =
        start("stranger", "b", "-app probe -digest " + digest).awaitInstances("probe", 2);

    var b =
        start("b", "a", dialing(stranger)).awaitOutput("Ignoring the machine " + id("stranger"));

    stranger.awaitOutput("has joined");
    assertThat(b.get("/probe/hello").statusCode()).isEqualTo(503);
    assertThat(b.status().path("apps")).isEmpty();
    assertThat(folder.resolve("b/machines")).isEmptyDirectory();
  }

  @Test
  void aMachineThatDoesNotTrustTheBundlesSignerLeavesItsShareAndStillRoutes() throws Exception {
    var a = start("a", "b", "-app probe -digest " + meshes.publish(probe, "one"));
    var other = new Meshes(Files.createDirectory(folder.resolve("other")));
    other.publish(probe, "other");

    var b =
        meshes.start(
            "b",
            "-listen 127.0.0.1:0 -trust %s -trust-peer %s".formatted(other.signer(), id("a"))
                + dialing(a));

    b.awaitOutput("which no -trust names").awaitEndpoints(1);
    a.awaitInstances("probe", 2);
    assertThat(b.pids("probe")).isEmpty();
    eventually().until(() -> b.get("/probe/hello").body().startsWith("one "));
  }
}
