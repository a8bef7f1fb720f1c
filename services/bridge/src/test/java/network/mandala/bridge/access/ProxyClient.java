package network.mandala.bridge.access;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import network.mandala.http.Json;

/** What the access proxy sends to a port of the bridge. */
public record ProxyClient(int port, String secret) {
  public static final String SECRET = "5e".repeat(32);
  private static final HttpClient HTTP =
      HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

  public static Path writeSecret(Path folder) throws IOException {
    return Files.writeString(folder.resolve("token"), SECRET + "\n");
  }

  public CompletableFuture<HttpResponse<byte[]>> send(String path, Object message) {
    return HTTP.sendAsync(
        HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
            .timeout(Duration.ofMinutes(1))
            .header("authorization", "Bearer " + secret)
            .POST(HttpRequest.BodyPublishers.ofByteArray(Json.bytes(message)))
            .build(),
        HttpResponse.BodyHandlers.ofByteArray());
  }

  public int status(String path, Object message) {
    return send(path, message).join().statusCode();
  }

  public <T> T ask(String path, Object message, Class<T> decision) {
    var reply = send(path, message).join();
    assertThat(reply.statusCode()).isEqualTo(200);
    try {
      return Json.PLAIN.readValue(reply.body(), decision);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
