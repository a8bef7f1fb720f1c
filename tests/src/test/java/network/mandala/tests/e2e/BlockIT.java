package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** A block stops a project's URL and API key; lifting it brings both back with the data. */
class BlockIT {
  /** Says when its volume was new. */
  private static final String PROGRAM =
      """
      source: {image: 10.43.0.20:5000/mandala/node:1}
      command:
        - node
        - -e
        - |
          const fs = require('node:fs');
          if (!fs.existsSync('/data/born')) fs.writeFileSync('/data/born', 'born ' + Date.now());
          require('node:http')
            .createServer((request, response) => response.end(fs.readFileSync('/data/born')))
            .listen(process.env.PORT);
      healthCheck: {path: /, startupSeconds: 60}
      resources: {cpu: 20m, memory: 64Mi}
      storage: {size: 1Gi, mountPath: /data}
      scaling: {max: 1}
      terminationGraceSeconds: 2
      """;

  @RegisterExtension static final TestProject PROJECT = new TestProject("block");

  @Test
  void aBlockStopsTheUrlAndTheKeyAndKeepsTheData() {
    PROJECT.apply("shop", PROGRAM);
    PROJECT.awaitReason("shop", "Ready", "Running");
    var url = PROJECT.agent("shop").get().getStatus().url();
    var born = Web.awaitWords(url, "born");
    var key =
        Pattern.compile("mk_\\w{43}")
            .matcher(mandala("key", "create", "--project", PROJECT.name()).ok())
            .results()
            .findFirst()
            .orElseThrow()
            .group();
    awaitKey(key, 200);
    assertThat(mandala("project", "find", url + "login?next=1").ok()).contains(PROJECT.name());

    mandala("project", "block", PROJECT.name(), "--reason", "a phishing page").ok();

    TestCluster.await()
        .ignoreExceptions()
        .alias(url + " answers 403")
        .until(() -> Web.get(url).statusCode() == 403);
    assertThat(Web.get(url).body()).contains("blocked").doesNotContain("phishing");
    awaitKey(key, 403);
    TestCluster.await().until(() -> PROJECT.pods("shop").isEmpty());
    assertThat(mandala("project", "get", PROJECT.name()).ok()).contains("a phishing page");

    mandala("project", "unblock", PROJECT.name()).ok();

    assertThat(Web.awaitWords(url, "born")).as("the same data").isEqualTo(born);
    awaitKey(key, 200);
  }

  private static void awaitKey(String key, int status) {
    TestCluster.await()
        .ignoreExceptions()
        .alias("the gateway answers " + status)
        .until(() -> listModels(key) == status);
  }

  private static int listModels(String key) throws IOException, InterruptedException {
    var gateway =
        TestCluster.client().services().inNamespace("mandala-system").withName("mandala-gateway");
    try (var forward = gateway.portForward(8088, InetAddress.getLoopbackAddress(), 0);
        var http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build()) {
      var request =
          HttpRequest.newBuilder(
                  URI.create("http://127.0.0.1:%d/v1/models".formatted(forward.getLocalPort())))
              .header("Authorization", "Bearer " + key)
              .timeout(Duration.ofSeconds(20));
      return http.send(request.build(), BodyHandlers.ofString()).statusCode();
    }
  }
}
