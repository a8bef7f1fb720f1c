package network.mandala.tests.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import network.mandala.fixtures.Ports;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Today's standalone programs start in the folders that a release left. */
class ReleasedProgramsIT {
  static final List<String> WITH_PEERS = Fixture.releasesSince("4ab611b0");
  static final List<String> WITH_MESH_AND_FEDAI_NODE = Fixture.releasesSince("aafff766");

  private final int port = Ports.free();

  @TempDir private Path folder;
  private Process server;

  @AfterEach
  void stopServer() throws InterruptedException {
    if (server != null) {
      server.destroy();
      server.waitFor();
    }
  }

  @ParameterizedTest
  @FieldSource("WITH_PEERS")
  void aPeerKeepsItsId(String release) throws Exception {
    var fixture = Fixture.unpack(release, folder);
    try (var mandala = new Commands(fixture)) {
      var info =
          mandala.output("node", "info", "--node-id", "kept", "--data-dir", folder + "/peers");

      assertThat(info).containsPattern("Peer ID: +" + fixture.text("peer.id") + "\n");
    }
  }

  @ParameterizedTest
  @FieldSource("WITH_MESH_AND_FEDAI_NODE")
  void meshRunsItsSporeAgain(String release) throws Exception {
    Fixture.unpack(release, folder);

    start(
        Map.of(),
        "network.mandala.cli.Main",
        "mesh",
        "run",
        "--dir=" + folder.resolve("mesh/run"),
        "--repo=" + folder.resolve("mesh/repo"),
        "--edge=127.0.0.1:" + port,
        "--no-limits");

    assertThat(awaitAnswer("/kept/")).isEqualTo("kept");
  }

  @ParameterizedTest
  @FieldSource("WITH_MESH_AND_FEDAI_NODE")
  void fedaiNodeKnowsItsCallerAndThePaymentThatWasUsed(String release) throws Exception {
    var fixture = Fixture.unpack(release, folder);
    var used = Fixture.JSON.readTree(fixture.text("fedai/receipt.json"));
    var receipt = folder.resolve("again.json").toString();
    start(
        Map.of("NODE_PORT", "" + port, "MANDALA_CONFIG", folder + "/fedai/config.yaml"),
        "network.mandala.gateway.standalone.Main",
        "--env-file",
        folder + "/fedai/.env");
    awaitAnswer("/health");
    try (var mandala = new Commands(fixture)) {
      mandala.output(
          "receipt",
          "--request-id=again",
          "--amount=1",
          "--payee=" + used.findPath("payeeId").asText(),
          "--preimage=" + used.findPath("preimage").asText(),
          "--payment-hash=" + used.findPath("paymentHash").asText(),
          "--write=" + receipt);

      var call =
          mandala.run(
              "infer",
              "--url=http://127.0.0.1:" + port,
              "--model=mock-model",
              "--receipts=" + receipt,
              "hello");

      assertThat(call.err()).contains("payment-receipt-reused");
    }
  }

  private void start(Map<String, String> variables, String... mainAndArguments) throws IOException {
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-cp",
            System.getProperty("java.class.path"));
    builder.command().addAll(List.of(mainAndArguments));
    builder.environment().putAll(variables);
    server = builder.redirectErrorStream(true).redirectOutput(log().toFile()).start();
  }

  private String awaitAnswer(String path) {
    return await()
        .atMost(Duration.ofMinutes(2))
        .failFast(() -> assertThat(server.isAlive()).as(Files.readString(log())).isTrue())
        .ignoreExceptionsInstanceOf(IOException.class)
        .until(() -> get(path), answer -> !answer.isEmpty());
  }

  private String get(String path) throws IOException {
    try (var body = URI.create("http://127.0.0.1:" + port + path).toURL().openStream()) {
      return new String(body.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  private Path log() {
    return folder.resolve("server.log");
  }
}
