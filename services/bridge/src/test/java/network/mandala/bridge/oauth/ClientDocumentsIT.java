package network.mandala.bridge.oauth;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import network.mandala.registry.TestCertificate;
import network.mandala.runtime.AddressRules;
import org.apache.hc.core5.ssl.SSLContexts;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Fetches metadata documents from the test's own TLS server. */
class ClientDocumentsIT {
  private static final AddressRules OWN_SERVER = new AddressRules(List.of("127.0.0.1/32"));
  private static final Duration PATIENT = Duration.ofMinutes(1);
  private static final String VALID =
      "{'client_id': 'URL', 'client_name': 'Helper', 'redirect_uris': ['https://a.test/done']}";

  private final AtomicInteger requests = new AtomicInteger();
  private HttpsServer server;
  private TestCertificate certificate;
  private ClientDocuments documents;
  private String url;

  @BeforeEach
  void start(@TempDir Path folder) throws IOException, InterruptedException {
    certificate = TestCertificate.create(folder);
    server = HttpsServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(certificate.context()));
    server.start();
    url = "https://127.0.0.1:%d/client.json".formatted(server.getAddress().getPort());
    documents = new ClientDocuments(OWN_SERVER, certificate::context, PATIENT);
  }

  @AfterEach
  void stop() {
    server.stop(0);
  }

  @Test
  void aDocumentIsFetchedOnce() {
    serve(200, VALID);

    assertThat(List.of(documents.load(url, "caller"), documents.load(url, "caller")))
        .containsOnly(new Client("Helper", List.of(URI.create("https://a.test/done"))));
    assertThat(requests).hasValue(1);
  }

  @Test
  void aPrivateAddressAndAnUntrustedServerGetNoRequest() {
    serve(200, VALID);

    for (var strict :
        List.of(
            new ClientDocuments(new AddressRules(List.of()), certificate::context, PATIENT),
            new ClientDocuments(OWN_SERVER, SSLContexts::createDefault, PATIENT))) {
      assertThatThrownBy(() -> strict.load(url, "caller"))
          .hasMessageContaining("cannot be fetched");
    }
    assertThat(requests).hasValue(0);
  }

  @Test
  void oneAddressCannotTakeAllFetches() throws InterruptedException {
    serve(200, VALID);
    var begun = new CountDownLatch(4);
    var gate = new CompletableFuture<Void>();
    var slow =
        new ClientDocuments(
            OWN_SERVER,
            () -> {
              if (Thread.currentThread().isVirtual()) {
                begun.countDown();
                gate.join();
              }
              return certificate.context();
            },
            PATIENT);

    try (var threads = Executors.newVirtualThreadPerTaskExecutor()) {
      for (int i = 0; i < 4; i++) {
        threads.execute(() -> slow.load(url, "greedy"));
      }
      try {
        assertThat(begun.await(1, TimeUnit.MINUTES)).isTrue();
        assertThatThrownBy(() -> slow.load(url, "greedy")).hasMessage("refused with 503");
        assertThat(slow.load(url, "other").name()).isEqualTo("Helper");
      } finally {
        gate.complete(null);
      }
    }
  }

  @Test
  void aRedirectIsNotFollowed() {
    serve(302, VALID);

    assertRefused("status 302");
    assertThat(requests).hasValue(1);
  }

  @ParameterizedTest
  @CsvSource({"403, Known", "429, Known", "503, Known", "200, Helper"})
  void aKnownClientStandsInOnlyWhileItsSiteDoesNotServeTheDocument(int status, String name) {
    serve(status, VALID);

    assertThat(knowing(url).load(url, "caller").name()).isEqualTo(name);
  }

  @ParameterizedTest
  @CsvSource({"404, status 404", "410, status 410", "302, status 302", "200, its own URL"})
  void aKnownClientThatHasWithdrawnItsDocumentIsRefused(int status, String why) {
    serve(status, "{}");
    documents = knowing(url);

    assertRefused(why);
  }

  @Test
  void anotherDocumentOfTheSameSiteIsNotTakenForTheKnownOne() {
    serve(403, VALID);
    documents = knowing(url.replace(".json", ""));

    assertRefused("status 403");
  }

  /** The fetch fails before it looks up the host, so no request leaves this machine. */
  @ParameterizedTest
  @CsvSource({
    "mcp-oauth-client-metadata, https://claude.ai/api/mcp/auth_callback",
    "claude-code-client-metadata, http://127.0.0.1/callback http://localhost/callback"
  })
  void claudeHasItsOwnAddressesAndNoOthersWithoutItsSite(String name, String addresses) {
    var offline =
        new ClientDocuments(
            OWN_SERVER,
            () -> {
              throw new IllegalStateException("no connection");
            },
            PATIENT);

    assertThat(offline.load("https://claude.ai/oauth/" + name, "caller").redirectUris())
        .map(URI::toString)
        .containsExactlyInAnyOrder(addresses.split(" ", -1));
  }

  @Test
  void aDocumentMustNameItself() {
    serve(200, VALID.replace("URL", "URL2"));

    assertRefused("its own URL");
  }

  @Test
  void aClientThatMustProveAKeyIsNotTakenForAPublicOne() {
    serve(200, VALID.replace("{", "{'token_endpoint_auth_method': 'private_key_jwt', "));

    assertRefused("token_endpoint_auth_method");
  }

  @ParameterizedTest
  @CsvSource({"4000, 60, larger than 5 KiB", "1, 2, cannot be fetched"})
  void anEndlessAnswerIsCutOff(int bytesAtATime, int seconds, String error) {
    documents = new ClientDocuments(OWN_SERVER, certificate::context, Duration.ofSeconds(seconds));
    server.createContext(
        "/",
        exchange -> {
          exchange.sendResponseHeaders(200, 0);
          for (int i = 0; i < 600; i++) {
            exchange.getResponseBody().write(new byte[bytesAtATime]);
            exchange.getResponseBody().flush();
            LockSupport.parkNanos(Duration.ofMillis(100).toNanos());
          }
          exchange.close();
        });

    assertRefused(error);
  }

  private ClientDocuments knowing(String clientId) {
    var client = new Client("Known", List.of(URI.create("https://a.test/known")));
    return new ClientDocuments(OWN_SERVER, certificate::context, PATIENT, Map.of(clientId, client));
  }

  private void serve(int status, String json) {
    server.createContext(
        "/",
        exchange -> {
          requests.incrementAndGet();
          var body = json.replace('\'', '"').replace("URL", url).getBytes(UTF_8);
          exchange.getResponseHeaders().set("location", url + "2");
          exchange.sendResponseHeaders(status, body.length);
          exchange.getResponseBody().write(body);
          exchange.close();
        });
  }

  private void assertRefused(String why) {
    assertThatThrownBy(() -> documents.load(url, "caller"))
        .isInstanceOf(OAuthError.class)
        .hasMessageContaining(why);
  }
}
