package network.mandala.billing.pricing;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.runtime.config.ConfigReader;

/**
 * Prices in a currency, and where its rate comes from.
 *
 * @param configured the rate to use without a URL, and to start from with one
 * @param url null: the rate is fixed
 * @param maxAge of a fetched rate, by the time that it states
 * @param maxChangePercent how far a fetched rate may be from that of a day ago
 * @param prices in units of the currency
 */
record CurrencySettings(
    ExchangeRate configured,
    URI url,
    Duration maxAge,
    int maxChangePercent,
    Map<MeterItem, BigDecimal> prices) {
  private static final String KEY = "prices.currency.";
  private static final int MAX_DECIMALS = 15;
  private static final BigDecimal HIGHEST = BigDecimal.valueOf(1_000_000);

  /** Empty without a currency, or with problems, which stay in the reader. */
  static Optional<CurrencySettings> read(ConfigReader in) {
    var code = in.text(KEY + "code", "", "currency to state or show prices in, such as USD");
    var rate = in.text(KEY + "rate", "", "price of one BSV in that currency");
    var url =
        in.uriOrNull(KEY + "url", "service that answers with rate, time and currency as JSON");
    var maxAge = in.duration(KEY + "maxAge", Duration.ofHours(6), "oldest fetched rate to use");
    int maxChange =
        in.intBetween(
            KEY + "maxChangePercent", 5, 1000, 25, "largest change of a fetched rate within a day");
    var stated =
        in.map(
            KEY + "prices",
            Map.of(),
            "prices in the currency by meter; they replace those in millisatoshis");
    if (code.isEmpty()) {
      in.require(
          rate.isEmpty() && url == null && stated.isEmpty(),
          KEY + "code: must be set with a rate, url or prices, for example to USD");
      return Optional.empty();
    }
    var prices = new TreeMap<MeterItem, BigDecimal>();
    stated.forEach(
        (item, price) -> {
          try {
            prices.put(MeterItem.parse(item), decimal("its price", price));
          } catch (IllegalArgumentException e) {
            in.require(false, KEY + "prices." + item + ": " + e.getMessage());
          }
        });
    try {
      var configured = ExchangeRate.ofCoinPrice(code, decimal("rate, the price of one BSV,", rate));
      return Optional.of(
          new CurrencySettings(configured, url, maxAge, maxChange, Map.copyOf(prices)));
    } catch (IllegalArgumentException e) {
      in.require(false, "prices.currency: " + e.getMessage());
      return Optional.empty();
    }
  }

  private static BigDecimal decimal(String name, String text) {
    var rule =
        "%s must be a number from 0 to %s with at most %d decimals, was '%.40s'"
            .formatted(name, HIGHEST, MAX_DECIMALS, text);
    BigDecimal number;
    try {
      number = new BigDecimal(text.strip());
    } catch (NumberFormatException e) {
      throw new IllegalArgumentException(rule, e);
    }
    if (number.signum() < 0 || number.compareTo(HIGHEST) > 0 || number.scale() > MAX_DECIMALS) {
      throw new IllegalArgumentException(rule);
    }
    return number;
  }
}
