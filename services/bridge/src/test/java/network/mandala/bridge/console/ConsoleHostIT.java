package network.mandala.bridge.console;

import static network.mandala.bridge.console.ConsoleClient.ORIGIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import network.mandala.bridge.testing.RawClient;
import network.mandala.bridge.testing.RunningBridge;
import network.mandala.crds.project.Project;
import network.mandala.crds.project.ProjectSpec;
import network.mandala.crds.testing.ApiServer;
import network.mandala.ledger.testing.MySqlServer;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConsoleHostIT {
  private static final String POLICY = "content-security-policy";

  @RegisterExtension static final ApiServer api = ApiServer.shared();
  @RegisterExtension static final MySqlServer mysql = MySqlServer.shared();

  @TempDir static Path folder;
  @AutoClose private static RunningBridge bridge;
  private static ConsoleClient page;

  @BeforeAll
  static void start() throws IOException {
    var files = Files.createDirectories(folder.resolve("files/assets")).getParent();
    for (var name :
        List.of(
            "index.html",
            "terminal.html",
            "assets/main-A1.js",
            "assets/main-A1.js.gz",
            "../outside.txt")) {
      Files.writeString(files.resolve(name), name);
    }
    bridge =
        RunningBridge.start(
            api, mysql, Map.of("CONSOLE_URL", ORIGIN, "CONSOLE_FOLDER", files.toString()));
    page = new ConsoleClient(bridge);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/", "/sign-in", "/projects/demo/agents/a.b?tab=logs", "/api/v1/public"})
  void everyViewGetsThePageWithItsPolicies(String path) {
    var reply = page.send("GET", path, null);

    assertThat(text(reply)).isEqualTo("index.html");
    assertThat(header(reply, POLICY))
        .contains("default-src 'none'", "frame-ancestors 'none'", "require-trusted-types-for")
        .doesNotContain("unsafe");
    assertThat(header(reply, "cache-control")).isEqualTo("no-cache");
    assertThat(header(reply, "cross-origin-opener-policy")).isEqualTo("same-origin");
  }

  @Test
  void theTerminalMayBeFramedAndStyledButConnectsNowhere() {
    assertThat(header(page.send("GET", "/terminal.html", null), POLICY))
        .contains("style-src 'self' 'unsafe-inline'", "frame-ancestors 'self'")
        .doesNotContain("connect-src");
  }

  @ParameterizedTest
  @CsvSource({
    "'gzip, br', main-A1.js.gz",
    "gzip;q=0.5, main-A1.js.gz",
    "gzip;q=0, main-A1.js",
    "br, main-A1.js"
  })
  void anAssetIsCachedAndCompressedIfTheBrowserAccepts(String encodings, String file) {
    var reply = page.send("GET", "/assets/main-A1.js", null, "accept-encoding", encodings);

    assertThat(text(reply)).isEqualTo("assets/" + file);
    assertThat(header(reply, "content-encoding")).isEqualTo(file.endsWith(".gz") ? "gzip" : "");
    assertThat(header(reply, "content-type")).startsWith("text/javascript");
    assertThat(header(reply, "cache-control")).contains("immutable");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"/assets/old-B2.js", "/assets/../../outside.txt", "/.well-known/webauthn"})
  void whatIsNoAssetIsNotFound(String path) {
    assertThat(page.send("GET", path, null).statusCode()).isEqualTo(404);
  }

  @Test
  void aLoginAtTheConsolesAddressIsToldTheBridges() {
    var reply = page.send("POST", "/.well-known/auth", null);

    assertThat(reply.body()).asString().containsPattern("'mandala login --remote https?://[^ ']+'");
  }

  @ParameterizedTest
  @CsvSource({
    "POST, http://localhost:8080, 200",
    "POST, http://shop.localhost:8080, 403",
    "POST, http://localhost:8081, 403",
    "POST, null, 403",
    "POST, , 403",
    "OPTIONS, http://shop.localhost:8080, 403",
    "GET, http://shop.localhost:8080, 403"
  })
  void onlyTheConsolesOriginCallsTheApiThere(String method, String origin, int status) {
    var headers = origin == null ? new String[0] : new String[] {"origin", origin};

    var reply = page.send(method, "/v2/sign-in/challenges", null, headers);

    assertThat(reply.statusCode()).isEqualTo(status);
    assertThat(reply.headers().map().keySet())
        .noneMatch(name -> name.startsWith("access-control-") || name.equals("set-cookie"));
  }

  @Test
  void theBridgesOwnHostStaysOpenToEveryOriginAndHasNoPage() {
    var client = bridge.stranger("d1").client();

    assertThat(client.plain("GET", "/v2/openapi.json", "").headers())
        .containsEntry("access-control-allow-origin", "*");
    assertThat(client.plain("GET", "/terminal.html", "").status()).isEqualTo(401);
  }

  @Test
  void aBrowserAtTheBridgesUrlIsSentToThePublicPage() throws Exception {
    var root = URI.create(bridge.url() + "/");
    try (var http = HttpClient.newHttpClient()) {
      var browser = HttpRequest.newBuilder(root).header("accept", "text/html,*/*").build();
      var program = HttpRequest.newBuilder(root).build();

      assertThat(http.send(browser, BodyHandlers.discarding()).headers().firstValue("location"))
          .contains(ORIGIN + "/offer");
      assertThat(http.send(program, BodyHandlers.discarding()).statusCode()).isEqualTo(401);
    }
  }

  @Test
  void withoutFilesItSaysWhy() {
    var missing =
        Map.of("CONSOLE_URL", ORIGIN, "CONSOLE_FOLDER", folder.resolve("none").toString());
    try (var bare = RunningBridge.start(api, mysql, missing)) {
      var reply = new ConsoleClient(bare).send("GET", "/", null);

      assertThat(reply.statusCode()).isEqualTo(503);
      assertThat(text(reply)).contains("built without the console's files");
    }
  }

  @Test
  void aProjectBelowTheHostTurnsTheConsoleOffAndAsksForAnotherHost() {
    try (var other =
        RunningBridge.start(api, mysql, Map.of("CONSOLE_URL", "https://panel.node.test"))) {
      var client = other.stranger("d2").client();
      Supplier<RawClient.Answer> link = () -> client.send(client.post("/v2/sign-in/links", "{}"));
      assertThat(link.get().status()).isEqualTo(201);
      var project = new Project();
      project.setMetadata(new ObjectMetaBuilder().withName("panel").build());
      project.setSpec(new ProjectSpec(null, null, List.of(), null, null, null, null));

      api.client().resource(project).create();

      await()
          .untilAsserted(
              () ->
                  assertThat(link.get().body().path("detail").asText())
                      .contains("project panel", "console.host"));
    }
  }

  private static String text(HttpResponse<byte[]> reply) {
    return new String(reply.body(), StandardCharsets.UTF_8);
  }

  private static String header(HttpResponse<byte[]> reply, String name) {
    return reply.headers().firstValue(name).orElse("");
  }
}
