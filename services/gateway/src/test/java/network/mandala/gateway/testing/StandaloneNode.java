package network.mandala.gateway.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import network.mandala.fixtures.Ports;

/** fedai-node as a child process, on a free port of loopback. It contacts no outside host. */
public final class StandaloneNode implements AutoCloseable {
  public static final Duration PATIENCE = Duration.ofMinutes(2);

  private final Path folder;
  private final Map<String, String> variables = new HashMap<>();
  private final HttpClient client =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
  private Process process;
  private int port;

  /** With the node and router keys of {@link Calls}, unless the variables name others. */
  public StandaloneNode(Path folder, Map<String, String> more) {
    this.folder = folder;
    variables.put("NODE_HOST", "127.0.0.1");
    variables.put("NODE_STATE_DIR", folder.resolve("state").toString());
    variables.put("NODE_PRIVATE_KEY_PEM", Calls.NODE.export());
    variables.put("ROUTER_PUBLIC_KEY_PEM", Calls.ROUTER.publicKey().text());
    variables.put("ROUTER_ENDPOINT", "none");
    variables.put("NODE_RELAY_BOOTSTRAP", "none");
    variables.put("NODE_RELAY_AGGREGATORS", "none");
    variables.putAll(more);
  }

  public StandaloneNode without(String... names) {
    variables.keySet().removeAll(List.of(names));
    return this;
  }

  /** Starts it, and returns once /health answers. */
  public StandaloneNode start(String... arguments) throws IOException {
    launch(arguments);
    await()
        .atMost(PATIENCE)
        .failFast(() -> assertThat(process.isAlive()).as(output()).isTrue())
        .ignoreException(UncheckedIOException.class)
        .until(() -> get("/health").statusCode() == 200);
    return this;
  }

  /** Starts one that is expected to refuse, and returns its exit code. */
  public int exitCode(String... arguments) throws IOException {
    launch(arguments);
    return awaitExit();
  }

  public ProcessHandle handle() {
    return process.toHandle();
  }

  public int awaitExit() {
    await().atMost(PATIENCE).until(() -> !process.isAlive());
    return process.exitValue();
  }

  private void launch(String... arguments) throws IOException {
    port = Ports.free();
    var builder =
        new ProcessBuilder(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "@../../services/gateway/fedai-node.options",
            "-Dlogback.configurationFile=../../services/gateway/src/main/resources/logback.xml",
            "-Dmandala.home=" + Path.of("../..").toRealPath(),
            "-cp",
            System.getProperty("java.class.path"),
            "network.mandala.gateway.standalone.Main");
    builder.command().addAll(List.of(arguments));
    builder.environment().clear();
    builder.environment().put("NODE_PORT", Integer.toString(port));
    builder.environment().putAll(variables);
    process =
        builder
            .redirectErrorStream(true)
            .redirectOutput(folder.resolve(port + ".log").toFile())
            .start();
  }

  /** What it has printed since its last start. */
  public String output() throws IOException {
    return Files.readString(folder.resolve(port + ".log"));
  }

  public String url() {
    return "http://127.0.0.1:" + port;
  }

  public HttpResponse<String> get(String path) {
    return send(HttpRequest.newBuilder(URI.create(url() + path)));
  }

  public HttpResponse<String> post(String path, String body) {
    return send(
        HttpRequest.newBuilder(URI.create(url() + path)).POST(BodyPublishers.ofString(body)));
  }

  /** Posts to /infer, and returns the status with the error code, such as "400 nonce-reused". */
  public String outcome(String envelope) {
    var response = post("/infer", envelope);
    return (response.statusCode() + " " + Calls.json(response.body()).path("error").asText())
        .strip();
  }

  private HttpResponse<String> send(HttpRequest.Builder request) {
    try {
      return client.send(request.timeout(PATIENCE).build(), BodyHandlers.ofString());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IllegalStateException(e);
    }
  }

  /** As {@code kill -9} does. */
  public void kill() {
    process.destroyForcibly().onExit().join();
  }

  @Override
  public void close() {
    if (process != null) {
      kill();
    }
    client.shutdownNow();
  }
}
