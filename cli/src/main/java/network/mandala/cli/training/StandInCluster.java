package network.mandala.cli.training;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import network.mandala.http.Json;

/** An API server on loopback that lists one Project and one Agent, and has nothing else. */
final class StandInCluster implements AutoCloseable {
  private static final String NAME = "training";

  private final HttpsServer server;
  private final Path kubeconfig;

  StandInCluster(Path folder) throws IOException, GeneralSecurityException, InterruptedException {
    var store = selfSigned(folder.resolve("server.p12"));
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NAME.toCharArray());
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    var certificate = pem("CERTIFICATE", store.getCertificate(NAME).getEncoded());
    var key = pem("PRIVATE KEY", store.getKey(NAME, NAME.toCharArray()).getEncoded());
    server = HttpsServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", StandInCluster::answer);
    kubeconfig =
        Files.writeString(
            folder.resolve("kubeconfig"),
            """
            apiVersion: v1
            kind: Config
            current-context: training
            contexts:
            - {name: training, context: {cluster: training, user: training}}
            clusters:
            - name: training
              cluster: {server: "https://127.0.0.1:%s", certificate-authority-data: %s}
            users:
            - {name: training, user: {client-certificate-data: %2$s, client-key-data: %3$s}}
            """
                .formatted(server.getAddress().getPort(), certificate, key));
    server.start();
  }

  Path kubeconfig() {
    return kubeconfig;
  }

  private static void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      var found = Samples.ALL.path(path.substring(path.lastIndexOf('/') + 1));
      var body = Json.bytes(found.isMissingNode() ? Samples.ALL.get("notFound") : found);
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(found.isMissingNode() ? 404 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** The JDK has no interface that makes certificates, but every runtime has this program. */
  private static KeyStore selfSigned(Path file)
      throws IOException, GeneralSecurityException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-genkeypair", "-keyalg", "RSA"));
    command.addAll(List.of("-keysize", "2048", "-dname", "CN=" + NAME, "-ext", "SAN=IP:127.0.0.1"));
    command.addAll(List.of("-alias", NAME, "-storepass", NAME, "-keystore", file.toString()));
    var keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    var said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (keytool.waitFor() != 0) {
      throw new IOException("keytool made no certificate: " + said);
    }
    return KeyStore.getInstance(file.toFile(), NAME.toCharArray());
  }

  /** In Base64 once more, as a kubeconfig holds it. */
  private static String pem(String type, byte[] der) {
    var text =
        "-----BEGIN %1$s-----\n%2$s\n-----END %1$s-----\n"
            .formatted(type, Base64.getMimeEncoder().encodeToString(der));
    return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
