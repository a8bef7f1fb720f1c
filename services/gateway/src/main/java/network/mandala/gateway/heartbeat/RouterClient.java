package network.mandala.gateway.heartbeat;

import java.io.IOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import network.mandala.http.HttpClients;

/** Posts to a fed-ai router. Thread-safe. */
public final class RouterClient implements AutoCloseable {
  private static final Duration TIMEOUT = Duration.ofSeconds(10);
  private static final int OK = 200;

  private final String router;
  private final HttpClient client = HttpClients.create(TIMEOUT);

  public RouterClient(URI router) {
    this.router = router.toString().replaceAll("/+$", "");
  }

  /**
   * @throws IOException unless the router responds with 200
   */
  public void post(String path, String json) throws IOException {
    var request =
        HttpRequest.newBuilder(URI.create(router + path))
            .timeout(TIMEOUT)
            .header("content-type", "application/json")
            .POST(BodyPublishers.ofString(json))
            .build();
    try {
      int status = client.send(request, BodyHandlers.discarding()).statusCode();
      if (status != OK) {
        throw new IOException("HTTP status " + status);
      }
    } catch (ConnectException e) {
      throw new IOException("cannot connect", e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("interrupted", e);
    }
  }

  @Override
  public void close() {
    client.shutdownNow();
  }
}
