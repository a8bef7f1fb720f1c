package network.mandala.billing.pricing;

import java.math.BigDecimal;
import java.util.Comparator;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.runtime.config.ConfigReader;

/** The provider's prices: in millisatoshis, in a currency, or some of each. */
public final class PriceSettings {
  private static final long HIGHEST = 1L << 53;

  /** If using cost less than idling, tenants would keep their pods busy. */
  private static final Map<MeterItem, MeterItem> CEILINGS =
      Map.of(
          MeterItem.of(Meter.UNUSED_CPU),
          MeterItem.of(Meter.CPU),
          MeterItem.of(Meter.UNUSED_MEMORY),
          MeterItem.of(Meter.MEMORY));

  private final Map<MeterItem, Millisatoshis> fixed;
  private final CurrencySettings currency;

  private PriceSettings(Map<MeterItem, Millisatoshis> fixed, CurrencySettings currency) {
    this.fixed = Map.copyOf(fixed);
    this.currency = currency;
  }

  /**
   * Reads the optional meters and the currency; problems stay in the reader.
   *
   * @param usage the prices of the other meters
   */
  public static PriceSettings read(ConfigReader in, Map<MeterItem, Millisatoshis> usage) {
    var fixed = new HashMap<>(usage);
    fixed.put(
        MeterItem.of(Meter.UNUSED_CPU),
        price(in, "unusedCpu", "a core-hour that is requested and not used"));
    fixed.put(
        MeterItem.of(Meter.UNUSED_MEMORY),
        price(in, "unusedMemory", "a GiB-hour that is requested and not used"));
    fixed.put(MeterItem.of(Meter.REGISTRY), price(in, "registry", "a GiB-hour in the registry"));
    var settings = new PriceSettings(fixed, CurrencySettings.read(in).orElse(null));
    var prices = settings.converted(settings.configuredRate());
    CEILINGS.forEach(
        (unused, used) ->
            in.require(
                prices.get(unused).compareTo(prices.get(used)) <= 0,
                "prices: %s (%s) must not cost more than %s (%s)"
                    .formatted(unused, prices.get(unused), used, prices.get(used))));
    return settings;
  }

  private static Millisatoshis price(ConfigReader in, String key, String unit) {
    return Millisatoshis.of(
        in.longBetween("prices." + key, 0, HIGHEST, 0, "millisatoshis for " + unit));
  }

  /** Whether an optional meter has a price. */
  public boolean charges(Meter meter) {
    return atConfiguredRate().containsKey(MeterItem.of(meter));
  }

  public Map<MeterItem, Millisatoshis> atConfiguredRate() {
    return at(configuredRate());
  }

  /**
   * Free optional meters are left out, so the list of an installation without them stays as it is.
   */
  Map<MeterItem, Millisatoshis> at(ExchangeRate rate) {
    var prices = converted(rate);
    CEILINGS.forEach(
        (unused, used) ->
            prices.merge(
                unused, prices.get(used), BinaryOperator.minBy(Comparator.naturalOrder())));
    prices
        .entrySet()
        .removeIf(price -> price.getKey().meter().isOptional() && price.getValue().value() == 0);
    return Map.copyOf(prices);
  }

  Optional<CurrencySettings> currency() {
    return Optional.ofNullable(currency);
  }

  private ExchangeRate configuredRate() {
    return currency == null ? null : currency.configured();
  }

  private Map<MeterItem, Millisatoshis> converted(ExchangeRate rate) {
    var prices = new HashMap<>(fixed);
    if (currency != null) {
      currency
          .prices()
          .forEach(
              (item, units) ->
                  prices.put(
                      item,
                      Millisatoshis.of(
                          rate.toMillisatoshis(units)
                              .min(BigDecimal.valueOf(HIGHEST))
                              .longValueExact())));
    }
    return prices;
  }
}
