package network.mandala.admin.prices;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * A suggestion as chart values, with its arithmetic as comments.
 *
 * @param currency null: the rent is in satoshis
 * @param coinPrice of one BSV in the currency
 */
record SuggestedValues(Suggestion suggestion, String currency, BigDecimal coinPrice) {
  /** For {@code -o json}, which Helm reads too. */
  Map<String, Object> values() {
    var cpu = suggestion.cpu();
    var memory = suggestion.memory();
    var disk = suggestion.disk();
    var prices = new LinkedHashMap<String, Object>();
    prices.put("cpu", amount(cpu.price()));
    prices.put(currency == null ? "unusedCpu" : "unused-cpu", amount(cpu.unusedPrice()));
    prices.put("memory", amount(memory.price()));
    prices.put(currency == null ? "unusedMemory" : "unused-memory", amount(memory.unusedPrice()));
    prices.put("disk", amount(disk.price()));
    prices.put("registry", amount(disk.price()));
    if (currency == null) {
      return Map.of("prices", prices);
    }
    var stated = new LinkedHashMap<String, Object>();
    stated.put("code", currency);
    stated.put("rate", plain(coinPrice));
    stated.put("prices", prices);
    return Map.of("prices", Map.of("currency", stated));
  }

  String text() {
    return (arithmetic().lines().map(line -> "# " + line + "\n").collect(Collectors.joining())
            + yaml(values()))
        .stripTrailing();
  }

  private String arithmetic() {
    var money = currency == null ? "satoshis" : currency;
    var text = new StringBuilder();
    text.append(
        "Target: %s rent + %d%% margin = %s %s a month; / %s hours = %s an hour.\n"
            .formatted(
                plain(suggestion.rentPerMonth()),
                suggestion.marginPercent(),
                plain(suggestion.targetPerMonth()),
                money,
                Suggestion.HOURS_PER_MONTH,
                rounded(suggestion.targetPerHour())));
    text.append(
        "Tenants reserve %d%% of the server and use %d%% of that. The rest costs half, so a reserved unit pays %s of its price.\n"
            .formatted(
                suggestion.occupancyPercent(),
                suggestion.usagePercent(),
                plain(suggestion.paidShare())));
    for (var part : suggestion.parts()) {
      text.append(
          "  %-7s (%s - %d for the system) %s x %d%%%s = %s paid; %d%% of %s / %s = %s an hour each\n"
              .formatted(
                  part.name() + ":",
                  plain(part.size()),
                  part.kept(),
                  part.unit(),
                  suggestion.occupancyPercent(),
                  part.equals(suggestion.disk()) ? "" : " x " + plain(suggestion.paidShare()),
                  rounded(part.paid()),
                  part.sharePercent(),
                  rounded(suggestion.targetPerHour()),
                  rounded(part.paid()),
                  plain(part.price())));
    }
    text.append(
        "Income: %s %s a month. The rent is covered from %d%% occupancy.\n"
            .formatted(rounded(suggestion.incomePerMonth()), money, suggestion.breakEvenPercent()));
    text.append("Traffic, GPUs and models keep their prices, and are not counted.\n");
    return text
        + (currency == null
            ? "The values are millisatoshis."
            : "The rate is fixed; prices.currency.url makes it follow the market.");
  }

  /** A decimal as text, which Helm does not round. */
  private Object amount(BigDecimal price) {
    return currency == null
        ? price.movePointRight(3).setScale(0, RoundingMode.UP).toBigInteger()
        : plain(price);
  }

  private static String yaml(Map<?, ?> values) {
    var text = new StringBuilder();
    values.forEach(
        (key, value) ->
            text.append(key)
                .append(
                    switch (value) {
                      case Map<?, ?> nested -> ":\n" + yaml(nested).indent(2);
                      case String quoted -> ": \"" + quoted + "\"\n";
                      default -> ": " + value + "\n";
                    }));
    return text.toString();
  }

  private static String rounded(BigDecimal number) {
    return plain(number.round(new MathContext(4)));
  }

  private static String plain(BigDecimal number) {
    return number.stripTrailingZeros().toPlainString();
  }
}
