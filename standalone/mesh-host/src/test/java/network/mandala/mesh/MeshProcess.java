package network.mandala.mesh;

import static network.mandala.p2p.testing.Hosts.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import network.mandala.p2p.testing.Hosts;

/** One {@code mesh run}. */
record MeshProcess(Process process, Path outputFile, Path folder) {
  /**
   * This script leaves a process that uses CPU until the file "rest" exists, two minutes at most.
   * Tests of scaling grant 30 millicores. Linux counts CPU time in steps of 10 ms, so with 10
   * millicores and a reading every second, an idle program would sometimes look fully loaded.
   */
  static final String BURN = "timeout 120 sh -c 'until [ -e rest ]; do :; done' >/dev/null 2>&1 &";

  private static final HttpClient HTTP =
      HttpClient.newBuilder()
          .version(HttpClient.Version.HTTP_1_1)
          .proxy(HttpClient.Builder.NO_PROXY)
          .build();

  String output() throws IOException {
    return Files.readString(outputFile);
  }

  MeshProcess awaitOutput(String text) {
    eventually().untilAsserted(() -> assertThat(output()).contains(text));
    return this;
  }

  /** Returns all that it printed. */
  String awaitExit(int code) throws IOException, InterruptedException {
    assertThat(process.waitFor(Hosts.PATIENCE)).as(output()).isTrue();
    assertThat(process.exitValue()).as(output()).isEqualTo(code);
    return output();
  }

  JsonNode status() throws IOException {
    return StatusFile.load(folder.resolve("status.json"));
  }

  List<Long> pids(String app) throws IOException {
    return status()
        .at("/apps/" + app + "/instances")
        .valueStream()
        .map(it -> it.path("pid").asLong())
        .toList();
  }

  MeshProcess awaitInstances(String app, int count) {
    eventually().untilAsserted(() -> assertThat(pids(app)).as(output()).hasSize(count));
    return this;
  }

  MeshProcess awaitEndpoints(int count) {
    eventually()
        .untilAsserted(
            () -> assertThat(status().path("endpoints").size()).as(output()).isEqualTo(count));
    return this;
  }

  HttpResponse<String> get(String path, String... headers)
      throws IOException, InterruptedException {
    var request = request(path);
    return HTTP.send(
        (headers.length == 0 ? request : request.headers(headers)).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  /** Returns the output of a script that an instance of the probe runs. */
  String shell(String app, String script) throws IOException, InterruptedException {
    var answer = get("/" + app + "/sh?script=" + URLEncoder.encode(script, StandardCharsets.UTF_8));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    return answer.body().strip();
  }

  /** Lets the probe start a child, and returns the ID that the child has outside the sandbox. */
  long startChild() throws IOException, InterruptedException {
    get("/probe/child");
    return pids("probe").stream()
        .flatMap(pid -> ProcessHandle.of(pid).orElseThrow().children())
        .findFirst()
        .orElseThrow()
        .pid();
  }

  /** Returns the working folders of an app's instances, as this machine reaches them. */
  List<Path> workingFolders(String app) throws IOException {
    return pids(app).stream().map(pid -> Path.of("/proc/" + pid + "/cwd")).toList();
  }

  int firstPort() throws IOException {
    return URI.create(status().at("/endpoints/0/url").asText()).getPort();
  }

  /** Neither the client nor the edge repeats it, so a lost one shows. */
  HttpResponse<String> post(String path) throws IOException, InterruptedException {
    return HTTP.send(
        request(path).POST(HttpRequest.BodyPublishers.ofString("x")).build(),
        HttpResponse.BodyHandlers.ofString());
  }

  private HttpRequest.Builder request(String path) throws IOException {
    return HttpRequest.newBuilder(URI.create(status().path("edge").asText() + path))
        .timeout(Duration.ofMinutes(3));
  }

  /** A zombie has ended: the first process of a container may never collect it. */
  private static boolean runs(long pid) throws IOException {
    try {
      return !Files.readString(Path.of("/proc/" + pid + "/stat")).contains(") Z ");
    } catch (NoSuchFileException _) {
      return false;
    }
  }

  static void awaitEnd(List<Long> pids) {
    assertThat(pids).isNotEmpty();
    for (long pid : pids) {
      eventually().ignoreException(IOException.class).until(() -> !runs(pid));
    }
  }
}
