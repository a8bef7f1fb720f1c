package network.mandala.inference.relay;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.runtime.AddressRules;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Fetches relay lists from aggregators, skipping those that fail. */
public final class Discovery implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Discovery.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(5);
  private static final Duration SILENCE = Duration.ofSeconds(30);
  private static final int MAX_LIST_BYTES = 1 << 20;
  private static final int OK = 200;

  private final DiscoverySettings settings;
  private final SsrfSafeProxy proxy;
  private final HttpClient client;
  private final Clock clock;
  private final RelayList list;

  public Discovery(DiscoverySettings settings, Clock clock) throws IOException {
    this.settings = settings;
    this.proxy = new SsrfSafeProxy(new AddressRules(settings.privateAddresses()), TIMEOUT, SILENCE);
    this.client = HttpClients.builder(TIMEOUT).proxy(proxy.proxy()).build();
    this.clock = clock;
    this.list = new RelayList(settings.trust());
  }

  /**
   * @param relays best first
   * @param failures a sentence for each aggregator that was skipped
   */
  public record Found(Instant at, List<Relay> relays, List<String> failures) {}

  /** A client that reaches only the addresses that relays may have. */
  public HttpClient client() {
    return client;
  }

  public Found find() throws InterruptedException {
    var failures = new ArrayList<String>();
    var told = new ArrayList<>(list.named(settings.bootstrap()));
    for (var aggregator : settings.aggregators()) {
      try {
        told.addAll(list.parse(fetch(aggregator)));
      } catch (IOException e) {
        failures.add("No relays from %s: %s".formatted(aggregator.getHost(), e.getMessage()));
      }
    }
    return new Found(
        clock.instant(),
        RelayList.best(told, settings.minScore(), settings.maxResults()),
        List.copyOf(failures));
  }

  private byte[] fetch(URI aggregator) throws IOException, InterruptedException {
    var request = HttpRequest.newBuilder(aggregator).header("accept", "application/json").build();
    var pending =
        client.sendAsync(
            request, BodyHandlers.limiting(BodyHandlers.ofByteArray(), MAX_LIST_BYTES));
    try {
      var response = pending.get(TIMEOUT.toMillis(), TimeUnit.MILLISECONDS);
      if (response.statusCode() != OK) {
        throw new IOException("HTTP status " + response.statusCode());
      }
      return response.body();
    } catch (TimeoutException e) {
      throw new IOException("no response within " + TIMEOUT.toSeconds() + " s", e);
    } catch (ExecutionException e) {
      throw new IOException("the request failed or the response is too large", e);
    } finally {
      pending.cancel(true);
    }
  }

  /** The manifest's record of the discovery, so that routers can audit it. */
  public ObjectNode json(Found found) {
    var json = Json.object();
    json.put("discoveredAtMs", found.at().toEpochMilli());
    var relays = json.putArray("relays");
    for (var relay : found.relays()) {
      var entry =
          relays
              .addObject()
              .put("url", relay.url())
              .put("read", relay.read())
              .put("write", relay.write())
              .put("score", relay.score())
              .put("priority", relay.priority());
      relay.tags().forEach(entry.putArray("tags")::add);
      if (relay.latencyMs() > 0) {
        entry.put("latencyMs", relay.latencyMs());
      }
      if (relay.lastSeenMs() > 0) {
        entry.put("lastSeenMs", relay.lastSeenMs());
      }
    }
    var options = json.putObject("options");
    settings.bootstrap().forEach(options.putArray("bootstrapRelays")::add);
    settings.aggregators().forEach(url -> options.withArray("aggregators").add(url.toString()));
    var trust = options.putObject("trustScores");
    settings.trust().forEach(trust::put);
    options.put("minScore", settings.minScore()).put("maxResults", settings.maxResults());
    return json;
  }

  @Override
  public void close() {
    client.shutdownNow();
    try {
      proxy.close();
    } catch (IOException e) {
      log.debug("Cannot close the outbound proxy", e);
    }
  }
}
