package network.mandala.runtime.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.security.KeyStore;
import java.time.Duration;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import network.mandala.http.HttpClients;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HttpServerIT {
  private static final HttpSettings SETTINGS = HttpSettings.standard("127.0.0.1", 0);
  private static final Duration TIMEOUT = Duration.ofSeconds(30);
  private static final String PASSWORD = "for-this-test";

  @Test
  void servesTlsToAClientThatOffersHttp2(@TempDir Path folder) throws Exception {
    var tls = selfSigned(folder.resolve("keys.p12"));
    try (var server =
            HttpServer.startTls(SETTINGS, tls, request -> Reply.text(200, request.path()));
        var client = HttpClient.newBuilder().sslContext(tls).build()) {
      var reply = client.send(request("https", server).build(), BodyHandlers.ofString());

      assertThat(reply.body()).isEqualTo("/path");
      assertThat(reply.headers().map()).doesNotContainKey("access-control-allow-origin");
    }
  }

  @Test
  void answersHeadWithoutABody() throws Exception {
    try (var server = HttpServer.start(SETTINGS, _ -> Reply.text(200, "text"));
        var client = HttpClients.create(TIMEOUT)) {
      var head = client.send(request("http", server).HEAD().build(), BodyHandlers.ofString());
      var get = client.send(request("http", server).build(), BodyHandlers.ofString());

      assertThat(head.statusCode()).isEqualTo(200);
      assertThat(get.body()).isEqualTo("text");
    }
  }

  @Test
  void completesAStreamBeforeItClosesTheConnection() throws Exception {
    try (var server =
            HttpServer.startStreaming(
                SETTINGS,
                exchange -> {
                  exchange.closeAfterReply();
                  exchange.event("final", "1");
                });
        var client = HttpClients.create(TIMEOUT)) {
      var reply = client.send(request("http", server).build(), BodyHandlers.ofString());

      assertThat(reply.body()).isEqualTo("event: final\ndata: 1\n\n");
    }
  }

  private static HttpRequest.Builder request(String scheme, HttpServer server) {
    return HttpRequest.newBuilder(URI.create(scheme + "://127.0.0.1:" + server.port() + "/path"))
        .timeout(TIMEOUT);
  }

  private static SSLContext selfSigned(Path file) throws Exception {
    var keytool = Path.of(System.getProperty("java.home"), "bin", "keytool").toString();
    var process =
        new ProcessBuilder(
                keytool,
                "-genkeypair",
                "-keyalg",
                "EC",
                "-dname",
                "CN=test",
                "-ext",
                "san=ip:127.0.0.1",
                "-storepass",
                PASSWORD,
                "-keystore",
                file.toString())
            .start();
    assertThat(process.waitFor()).isZero();
    var store = KeyStore.getInstance(file.toFile(), PASSWORD.toCharArray());
    var keys = KeyManagerFactory.getInstance("PKIX");
    keys.init(store, PASSWORD.toCharArray());
    var trust = TrustManagerFactory.getInstance("PKIX");
    trust.init(store);
    var context = SSLContext.getInstance("TLS");
    context.init(keys.getKeyManagers(), trust.getTrustManagers(), null);
    return context;
  }
}
