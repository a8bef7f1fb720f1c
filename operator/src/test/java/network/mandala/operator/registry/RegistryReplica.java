package network.mandala.operator.registry;

import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.crds.testing.RunningProgram;
import network.mandala.operator.chart.Helm;
import network.mandala.operator.testing.TestRegistry;

/** One pod of the chart's registry as a process. Only its addresses and paths differ. */
record RegistryReplica(RunningProgram program, Path config, int port) implements AutoCloseable {

  /**
   * @param keys the folder with the certificate for tokens
   * @param credentials the content of registry.storage.credentialsSecret
   */
  static RegistryReplica start(List<JsonNode> chart, Path keys, Map<String, String> credentials)
      throws IOException {
    var folder = Files.createTempDirectory(keys, "replica");
    var config =
        Files.writeString(
            folder.resolve("config.yml"),
            Helm.named(chart, "ConfigMap", "mandala-registry").at("/data/config.yml").asText());
    int port = TestRegistry.lastingPort();
    var environment = new HashMap<>(credentials);
    var pod = Helm.named(chart, "Deployment", "mandala-registry").at("/spec/template/spec");
    for (var variable : pod.at("/containers/0/env")) {
      environment.put(variable.path("name").asText(), valueOf(variable, chart));
    }
    environment.put("REGISTRY_HTTP_ADDR", "127.0.0.1:" + port);
    environment.put("REGISTRY_HTTP_DEBUG_ADDR", "127.0.0.1:0");
    environment.put("REGISTRY_AUTH_TOKEN_ROOTCERTBUNDLE", keys.resolve("tls.crt").toString());
    environment.put("AWS_EC2_METADATA_DISABLED", "true");
    var program =
        RunningProgram.start(
            folder, "registry-3", List.of("serve", config.toString()), environment);
    var replica = new RegistryReplica(program, config, port);
    await().atMost(Duration.ofMinutes(2)).until(() -> replica.listens() || !program.isAlive());
    if (!program.isAlive()) {
      throw new IllegalStateException(program.describe());
    }
    return replica;
  }

  private static String valueOf(JsonNode variable, List<JsonNode> chart) {
    var secret = variable.at("/valueFrom/secretKeyRef");
    return secret.isMissingNode()
        ? variable.path("value").asText()
        : Helm.named(chart, "Secret", secret.path("name").asText())
            .path("data")
            .required(secret.path("key").asText())
            .asText();
  }

  String host() {
    return "127.0.0.1:" + port;
  }

  boolean listens() {
    try (var socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException _) {
      return false;
    }
  }

  /** Sends SIGTERM, as a kubelet does. */
  void terminate() {
    ProcessHandle.current()
        .children()
        .filter(child -> child.info().commandLine().orElse("").endsWith(config.toString()))
        .findFirst()
        .orElseThrow()
        .destroy();
  }

  /** Ends it as the death of its node would. */
  @Override
  public void close() {
    program.close();
  }
}
