package network.mandala.accounting.price;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.regex.Pattern;

/**
 * What one unit of a currency, such as a dollar, is worth in a price list.
 *
 * @param code ISO 4217
 * @param configuredSatoshisPerUnit the provider's own figure, which a fetched rate started from
 */
public record ExchangeRate(String code, long satoshisPerUnit, long configuredSatoshisPerUnit) {
  private static final Pattern CODE = Pattern.compile("[A-Z]{3}");
  private static final BigDecimal SATOSHIS_PER_COIN = BigDecimal.valueOf(100_000_000);
  private static final BigDecimal LOWEST = new BigDecimal("0.0001");
  private static final BigDecimal HIGHEST = BigDecimal.valueOf(1_000_000);

  public ExchangeRate {
    if (!CODE.matcher(code).matches()) {
      throw new IllegalArgumentException(
          "a currency's code must be three capital letters, such as USD");
    }
    if (satoshisPerUnit < 1 || configuredSatoshisPerUnit < 1) {
      throw new IllegalArgumentException("a unit of " + code + " must be at least 1 satoshi");
    }
  }

  /**
   * From the price of one coin, as exchanges state it.
   *
   * @throws IllegalArgumentException if it is out of range
   */
  public static ExchangeRate ofCoinPrice(String code, BigDecimal price) {
    if (price.compareTo(LOWEST) < 0 || price.compareTo(HIGHEST) > 0) {
      throw new IllegalArgumentException(
          "the price of one BSV must be from %s to %s".formatted(LOWEST, HIGHEST));
    }
    long satoshis = SATOSHIS_PER_COIN.divide(price, 0, RoundingMode.HALF_UP).longValueExact();
    return new ExchangeRate(code, satoshis, satoshis);
  }

  /** The same currency and configured rate, at another rate. */
  public ExchangeRate movedTo(long satoshis) {
    return new ExchangeRate(code, satoshis, configuredSatoshisPerUnit);
  }

  /** An amount of the currency in whole millisatoshis. */
  public BigDecimal toMillisatoshis(BigDecimal units) {
    return units
        .multiply(BigDecimal.valueOf(satoshisPerUnit))
        .movePointRight(3)
        .setScale(0, RoundingMode.HALF_UP);
  }

  /** For people, with three significant digits: {@code 0.0325 USD}. */
  public String approximately(long satoshis) {
    var units =
        BigDecimal.valueOf(satoshis)
            .divide(BigDecimal.valueOf(satoshisPerUnit), new MathContext(3));
    return units.stripTrailingZeros().toPlainString() + " " + code;
  }
}
