package network.mandala.cli.training;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpsConfigurator;
import com.sun.net.httpserver.HttpsServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.SSLContext;
import network.mandala.http.Json;
import network.mandala.registry.PushAccess;

/** An API server on loopback with one Project and one Agent, which no write changes. */
final class StandInCluster implements AutoCloseable {
  private static final String NAME = "training";

  private static final String AUTHORITY = "authority";

  private final ObjectNode resources;
  private final HttpsServer server;
  private final Path kubeconfig;

  /** The registry's host is also where the Agent answers. */
  StandInCluster(Path folder, String registryHost)
      throws IOException, GeneralSecurityException, InterruptedException {
    resources = resources(registryHost);
    var store = keyStore(folder.resolve("server.p12"));
    var authority = pem("CERTIFICATE", store.getCertificate(AUTHORITY).getEncoded());
    store.deleteEntry(AUTHORITY);
    var keys = KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    keys.init(store, NAME.toCharArray());
    var tls = SSLContext.getInstance("TLS");
    tls.init(keys.getKeyManagers(), null, null);
    var certificate = pem("CERTIFICATE", store.getCertificate(NAME).getEncoded());
    var key = pem("EC PRIVATE KEY", store.getKey(NAME, NAME.toCharArray()).getEncoded());
    server = HttpsServer.create(new InetSocketAddress(InetAddress.ofLiteral("127.0.0.1"), 0), 0);
    server.setHttpsConfigurator(new HttpsConfigurator(tls));
    server.createContext("/", this::answer);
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
            - {name: training, user: {client-certificate-data: %s, client-key-data: %s}}
            """
                .formatted(server.getAddress().getPort(), authority, certificate, key));
    server.start();
  }

  Path kubeconfig() {
    return kubeconfig;
  }

  /** By the last segment of their paths. */
  private static ObjectNode resources(String registryHost) {
    ObjectNode all = Samples.ALL.deepCopy();
    all.set("demo", all.at("/projects/items/0"));
    ObjectNode agent = all.at("/agents/items/0").deepCopy();
    agent.withObjectProperty("status").put("url", "http://" + registryHost);
    all.set("shop", agent);
    var secret = all.putObject(PushAccess.SECRET).put("apiVersion", "v1").put("kind", "Secret");
    var data = secret.putObject("data");
    Map.of("host", registryHost, "insecure", "true", "username", NAME, "password", NAME)
        .forEach((key, value) -> data.put(key, value.getBytes(StandardCharsets.US_ASCII)));
    return all;
  }

  private void answer(HttpExchange exchange) throws IOException {
    try (exchange) {
      var path = exchange.getRequestURI().getPath();
      var found = resources.path(path.substring(path.lastIndexOf('/') + 1));
      var body = Json.bytes(found.isMissingNode() ? Samples.ALL.get("notFound") : found);
      exchange.getRequestBody().readAllBytes();
      exchange.sendResponseHeaders(found.isMissingNode() ? 404 : 200, body.length);
      exchange.getResponseBody().write(body);
    }
  }

  /** Both kinds of keys, and a chain: real servers need the classes of all three. */
  private static KeyStore keyStore(Path file)
      throws IOException, GeneralSecurityException, InterruptedException {
    addKey(file, AUTHORITY, "-keyalg RSA -keysize 2048 -ext BC");
    addKey(
        file, NAME, "-keyalg EC -groupname secp256r1 -ext SAN=IP:127.0.0.1 -signer " + AUTHORITY);
    return KeyStore.getInstance(file.toFile(), NAME.toCharArray());
  }

  /** The JDK has no interface that makes certificates, but every runtime has this program. */
  private static void addKey(Path file, String name, String options)
      throws IOException, InterruptedException {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "keytool").toString());
    command.addAll(List.of("-J-XX:TieredStopAtLevel=1", "-J-XX:+UseSerialGC", "-genkeypair"));
    command.addAll(List.of(options.split(" ")));
    command.addAll(List.of("-dname", "CN=" + name, "-alias", name));
    command.addAll(List.of("-storepass", NAME, "-keystore", file.toString()));
    var keytool = new ProcessBuilder(command).redirectErrorStream(true).start();
    var said = new String(keytool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    if (keytool.waitFor() != 0) {
      throw new IOException("keytool made no certificate: " + said);
    }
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
