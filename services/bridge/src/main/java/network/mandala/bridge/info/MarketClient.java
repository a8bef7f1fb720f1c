package network.mandala.bridge.info;

import com.fasterxml.jackson.databind.DeserializationFeature;
import java.io.IOException;
import java.net.HttpURLConnection;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Clock;
import java.time.Duration;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Asks the installation's own market for {@code GET /v2/network}. Thread-safe. */
public final class MarketClient {
  private static final Logger log = LoggerFactory.getLogger(MarketClient.class);
  private static final Duration KEPT = Duration.ofSeconds(10);
  private static final Duration TIMEOUT = Duration.ofSeconds(2);
  private static final int MAX_REPLY_BYTES = 1 << 17;

  private final Memoized<OpenNetwork> network;

  /** The URL is null without a market. */
  public MarketClient(URI url, Clock clock) {
    network = new Memoized<>(() -> url == null ? OpenNetwork.NONE : load(url), KEPT, clock);
  }

  public OpenNetwork network() {
    return network.get();
  }

  private static OpenNetwork load(URI url) {
    var request = HttpRequest.newBuilder(url.resolve("/network")).timeout(TIMEOUT).build();
    try (var http = HttpClients.to(url, TIMEOUT)) {
      var response = http.send(request, HttpClients.boundedBody(MAX_REPLY_BYTES));
      if (response.statusCode() != HttpURLConnection.HTTP_OK) {
        throw new IOException("status " + response.statusCode());
      }
      return Json.PLAIN
          .readerFor(OpenNetwork.class)
          .without(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
          .readValue(response.body());
    } catch (IOException e) {
      log.warn("The market does not answer, so no other provider is listed: {}", e.toString());
      return OpenNetwork.NONE;
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
      return OpenNetwork.NONE;
    }
  }
}
