package network.mandala.cli.agent;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.OutputFormat;
import network.mandala.crds.project.Network;
import network.mandala.crds.reference.SecretKey;
import network.mandala.kubernetes.agent.DataGuard;
import network.mandala.manifest.Manifest;
import network.mandala.manifest.ManifestReader;
import network.mandala.registry.artifact.Limits;
import network.mandala.registry.artifact.SourceArchive;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What is sent to a node is read with the node's own reader. */
class RemoteManifestTest {
  private static final String PROJECT = "0123456789abcdef".repeat(2);
  private static final PushFlags FLAGS =
      new PushFlags(
          ProgramChoice.NONE,
          Map.of("WORD", "hello"),
          Map.of(),
          Set.of("OLD"),
          null,
          RunChoice.NONE);

  @TempDir private Path folder;

  @BeforeEach
  void aProgram() throws IOException {
    Files.writeString(folder.resolve("index.js"), "console.log(1)");
  }

  @Test
  void aFolderWithoutOneGetsOneForItsAgent() {
    var read = read(sent("agent", FLAGS));

    assertThat(read.version()).isEqualTo(1);
    assertThat(read.deploymentTo(PROJECT).orElseThrow().network()).isEqualTo("testnet");
    assertThat(read.services().getFirst().fields())
        .containsEntry("runtime", "node")
        .containsEntry("ports", List.of(8080));
    assertThat(read.services().getFirst().environment()).isEqualTo(Map.of("WORD", "hello"));
  }

  @Test
  void aBotIsSentWithoutAPortAndWithItsSchedule() throws IOException {
    Files.writeString(folder.resolve("package.json"), "{\"dependencies\": {\"telegraf\": \"4\"}}");
    var run = new RunChoice(Map.of("cron", "@daily"), null, null);

    var read =
        read(
            sent(
                "agent",
                new PushFlags(ProgramChoice.NONE, Map.of(), Map.of(), Set.of(), null, run)));

    assertThat(read.services().getFirst().fields())
        .containsEntry("ports", List.of())
        .containsEntry("schedule", run.schedule());
  }

  @Test
  void anotherNameIsThatOfAService() {
    var read = read(sent("hello", FLAGS));

    assertThat(read.version()).isEqualTo(2);
    assertThat(read.services()).singleElement().matches(s -> s.name().equals("hello"));
  }

  @Test
  void thatOfTheFolderIsSentWithWhatIsSaid() throws IOException {
    Files.writeString(
        folder.resolve(Manifest.FILE),
        """
        {"schema": "mandala-agent", "schemaVersion": "1.0", "agent": {"type": "custom", "runtime": "node"},
         "ports": [9000], "env": {"OLD": "1", "KEPT": "2"},
         "deployments": [{"provider": "mandala", "projectID": "elsewhere"}]}
        """);

    var read = read(sent("agent", FLAGS));

    assertThat(read.services().getFirst().environment())
        .isEqualTo(Map.of("WORD", "hello", "KEPT", "2"));
    assertThat(read.services().getFirst().fields()).containsEntry("ports", List.of(9000));
    assertThat(read.deploymentTo(PROJECT)).isPresent();
    assertThat(read.deployments()).hasSize(2);
  }

  @Test
  void itIsPackedInPlaceOfTheFoldersOwn() throws IOException {
    Files.writeString(folder.resolve(Manifest.FILE), "{}");
    var manifest =
        "{\"schema\":\"mandala-agent\"}".getBytes(java.nio.charset.StandardCharsets.UTF_8);

    Path file;
    try (var packed = RemoteSource.pack(SourceFolder.of(folder), manifest, console())) {
      file = packed.file();
      try (InputStream in = Files.newInputStream(file)) {
        var inside = SourceArchive.inspect(in, Limits.DEFAULT, Set.of(Manifest.FILE), 1000);
        assertThat(inside.content(Manifest.FILE)).hasValue(manifest);
        assertThat(inside.hasFile("index.js")).isTrue();
      }
    }
    assertThat(file).doesNotExist();
  }

  @Test
  void whatAPersonSaysOfTheProgramIsSentToo() throws IOException {
    Files.writeString(folder.resolve("main.js"), "");
    var program = new ProgramChoice(null, "22", null, "main.js", null, null, List.of());

    var read =
        read(
            sent(
                "agent",
                new PushFlags(program, Map.of(), Map.of(), Set.of(), null, RunChoice.NONE)));

    assertThat(read.services().getFirst().fields())
        .containsEntry("ports", List.of())
        .containsEntry("build", Map.of("entry", "main.js", "runtimeVersion", "22"));
  }

  @Test
  void secretsAreNamedAndTheirValuesStayOut() throws IOException {
    Files.writeString(
        folder.resolve(Manifest.FILE),
        """
        {"schema": "mandala-agent", "agent": {}, "env": {"TOKEN": {"secret": true}, "KEPT": "2"}}
        """);
    var flags =
        new PushFlags(
            ProgramChoice.NONE,
            Map.of(),
            Map.of("TOKEN", "hunter2"),
            Set.of(),
            null,
            RunChoice.NONE);
    var key = new SecretKey("agent-secret-0", "TOKEN");

    var sent = sent("agent", flags, Map.of("TOKEN", key));

    assertThat(new String(sent, UTF_8)).doesNotContain("hunter2");
    assertThat(read(sent).services().getFirst().secretEnv()).isEqualTo(Map.of("TOKEN", key));
    assertThat(read(sent).services().getFirst().environment()).isEqualTo(Map.of("KEPT", "2"));
  }

  private byte[] sent(String agent, PushFlags flags) {
    return sent(agent, flags, Map.of());
  }

  private byte[] sent(String agent, PushFlags flags, Map<String, SecretKey> secrets) {
    var source = SourceFolder.of(folder);
    var manifest = source.manifest().orElse(null);
    var plan = PushPlan.of(manifest, PROJECT, agent, flags);
    return new RemoteManifest("http://localhost:7777", PROJECT, Network.TEST)
        .of(
            new PushRequest(source, manifest, plan, flags, null, DataGuard.Intent.KEEP),
            agent,
            secrets);
  }

  private Manifest read(byte[] json) {
    return ManifestReader.read(json, SourceFolder.of(folder));
  }

  private static Console console() {
    var nowhere = new java.io.PrintWriter(new java.io.StringWriter());
    return new Console(nowhere, nowhere, OutputFormat.TEXT, java.time.Clock.systemUTC());
  }
}
