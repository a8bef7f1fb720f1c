package network.mandala.billing.pricing;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.net.http.HttpRequest;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.price.PriceList;
import network.mandala.accounting.usage.Window;
import network.mandala.http.HttpClients;
import network.mandala.ledger.database.LedgerUnavailable;
import network.mandala.ledger.price.NoPriceList;
import network.mandala.ledger.price.Prices;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes the configured prices, and again when the rate moves. All state is in the ledger, so
 * any number of replicas may run it.
 */
public final class PriceUpdates implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(PriceUpdates.class);
  private static final Duration INTERVAL = Duration.ofMinutes(15);
  private static final Duration TIMEOUT = Duration.ofSeconds(20);
  private static final int MAX_ANSWER_BYTES = 16 * 1024;
  private static final Instant END_OF_TIME = Instant.parse("2200-01-01T00:00:00Z");

  private final PriceSettings settings;
  private final Prices prices;
  private final Duration window;
  private final Clock clock;
  private final PeriodicTasks tasks = new PeriodicTasks(LedgerUnavailable.class::isInstance);
  private volatile RateRefused.Why refused;

  /**
   * @param window the length of billing windows; new prices apply from the next one
   */
  public PriceUpdates(
      PriceSettings settings, Prices prices, Duration window, MeterRegistry metrics, Clock clock) {
    this.settings = settings;
    this.prices = prices;
    this.window = window;
    this.clock = clock;
    for (var why : RateRefused.Why.values()) {
      Gauge.builder("mandala.billing.rate.refused", this, it -> it.refused == why ? 1 : 0)
          .description("1 if the last exchange rate was not used")
          .tag("reason", why.name().toLowerCase(Locale.ROOT))
          .register(metrics);
    }
  }

  /** Asks no service, so that billing starts without it. The first list applies from the epoch. */
  public PriceList publishConfigured() {
    var rate = settings.currency().map(currency -> rateAt(currency, END_OF_TIME)).orElse(null);
    return publish(rate, "configuration of billing");
  }

  /** Follows the rate in the background, if it has a URL. */
  public void start() {
    if (settings.currency().map(CurrencySettings::url).isPresent()) {
      tasks.every(Duration.ZERO, INTERVAL, "exchange-rate", this::followRate);
    }
  }

  void followRate() {
    var currency = settings.currency().orElseThrow();
    try {
      var fetched = FetchedRate.parse(fetch(currency.url()));
      var now = clock.instant();
      var current = rateAt(currency, END_OF_TIME);
      var next =
          RatePolicy.next(
              currency, current, rateAt(currency, now.minus(Duration.ofDays(1))), fetched, now);
      var list = publish(next, "exchange rate of " + fetched.time());
      if (!next.equals(current)) {
        log.info(
            "Price list {} has {} satoshis per {}",
            list.version(),
            next.satoshisPerUnit(),
            next.code());
      }
      refused = null;
    } catch (RateRefused e) {
      refused = e.why();
      log.warn("Prices do not follow prices.currency.url: {}", e.getMessage());
    }
  }

  private ExchangeRate rateAt(CurrencySettings currency, Instant when) {
    return RatePolicy.continued(currency, find(when).map(PriceList::rate).orElse(null));
  }

  private PriceList publish(ExchangeRate rate, String reason) {
    var next = Window.containing(clock.instant(), window).end();
    var from =
        find(END_OF_TIME)
            .map(PriceList::effectiveFrom)
            .map(newest -> newest.isAfter(next) ? newest : next)
            .orElse(Instant.EPOCH);
    return prices.publish(settings.at(rate), rate, from, reason);
  }

  private Optional<PriceList> find(Instant when) {
    try {
      return Optional.of(prices.at(when));
    } catch (NoPriceList e) {
      return Optional.empty();
    }
  }

  /** Messages leave out the URL, which may hold a key. */
  private static byte[] fetch(URI url) {
    var http = HttpClients.create(TIMEOUT);
    try {
      var request = HttpRequest.newBuilder(url).header("Accept", "application/json").build();
      var response =
          http.sendAsync(request, HttpClients.boundedBody(MAX_ANSWER_BYTES))
              .get(TIMEOUT.toSeconds(), TimeUnit.SECONDS);
      if (response.statusCode() != 200) {
        throw unreachable("it answered with status " + response.statusCode());
      }
      return response.body();
    } catch (ExecutionException e) {
      throw unreachable(
          "no answer of at most %d bytes: %s"
              .formatted(MAX_ANSWER_BYTES, e.getCause().getClass().getSimpleName()));
    } catch (TimeoutException e) {
      throw unreachable("no answer within " + TIMEOUT.toSeconds() + " seconds");
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreachable("billing is stopping");
    } finally {
      http.shutdownNow();
    }
  }

  private static RateRefused unreachable(String message) {
    return new RateRefused(RateRefused.Why.UNREACHABLE, message);
  }

  @Override
  public void close() {
    tasks.cancel();
  }
}
