package network.mandala.market;

import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import network.mandala.http.HttpClients;
import network.mandala.http.Json;
import network.mandala.market.capacity.Resources;
import network.mandala.market.job.Supply;
import network.mandala.network.message.ProviderOffering;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Puts the provider's announcement together. One thread refreshes; any thread may read. */
final class Offering implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Offering.class);
  private static final Duration TIMEOUT = Duration.ofSeconds(3);
  private static final int MAX_REPLY_BYTES = 1 << 16;

  // Peers drop an announcement beyond these.
  private static final int MAX_PRICE_LIST_LENGTH = 8192;
  private static final int MAX_MODELS = 100;

  private final MarketConfig.Provider provider;
  private final Supplier<Optional<Resources>> freeCapacity;
  private final HttpClient http = HttpClients.create(TIMEOUT);
  private volatile String priceList;
  private volatile String bridgeKey;
  private String problem = "";

  /**
   * @param freeCapacity must not block
   */
  Offering(MarketConfig.Provider provider, Supplier<Optional<Resources>> freeCapacity) {
    this.freeCapacity = freeCapacity;
    this.provider = provider;
  }

  ProviderOffering of(Supply supply) {
    var prices = priceList;
    boolean hostsAgents = prices != null;
    return new ProviderOffering(
        provider.name(),
        provider.region().isEmpty() ? null : provider.region(),
        hostsAgents ? provider.bridgeUrl().toString() : null,
        hostsAgents ? bridgeKey : null,
        supply.models().stream().limit(MAX_MODELS).toList(),
        hostsAgents ? provider.gpus() : List.of(),
        prices,
        freeCapacity
            .get()
            .filter(_ -> hostsAgents)
            .map(
                free ->
                    new ProviderOffering.FreeCapacity(
                        supply.freeJobs(),
                        free.cpuMillicores(),
                        free.memoryBytes(),
                        provider.gpus().contains(Resources.GPU) ? Long.valueOf(free.gpus()) : null))
            .orElseGet(() -> ProviderOffering.FreeCapacity.ofJobs(supply.freeJobs())));
  }

  /** Reads the price list and the bridge's key. What cannot be read keeps its last value. */
  void refresh() {
    if (provider.bridgeUrl() == null || provider.pricesFile() == null) {
      return;
    }
    try {
      readPrices();
      if (provider.bridgeServiceUrl() != null) {
        readBridgeKey();
      }
      problem = "";
    } catch (NoSuchFileException _) {
      warnOnce("the operator has not published a price list yet");
    } catch (IOException e) {
      warnOnce(e.toString());
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private void readPrices() throws IOException {
    var compact = Json.PLAIN.readTree(Files.readString(provider.pricesFile())).toString();
    if (compact.length() > MAX_PRICE_LIST_LENGTH) {
      priceList = null;
      throw new IOException(
          "the price list has over %d characters: name fewer models in it"
              .formatted(MAX_PRICE_LIST_LENGTH));
    }
    priceList = compact;
  }

  private void readBridgeKey() throws IOException, InterruptedException {
    var request =
        HttpRequest.newBuilder(provider.bridgeServiceUrl().resolve("/api/v1/public"))
            .timeout(TIMEOUT)
            .build();
    var response = http.send(request, HttpClients.boundedBody(MAX_REPLY_BYTES));
    var key = Json.PLAIN.readTree(response.body()).path("nodeId").asText();
    if (!key.matches("[0-9a-f]{66}")) {
      throw new IOException("the bridge named no key, status " + response.statusCode());
    }
    bridgeKey = key;
  }

  private void warnOnce(String why) {
    if (!why.equals(problem)) {
      log.warn("The announcement of agent hosting is incomplete: {}", why);
      problem = why;
    }
  }

  @Override
  public void close() {
    http.shutdownNow();
  }
}
