package network.mandala.admin.prices;

import java.math.BigDecimal;
import java.util.Locale;
import network.mandala.accounting.price.ExchangeRate;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** Prices from a server's rent and size. */
@Command(
    name = "suggest",
    description =
        "Works out prices from a server's rent and size. Prints chart values, with the arithmetic as comments.",
    sortOptions = false)
final class SuggestCommand implements Runnable {
  private static final int MAX_DECIMALS = 8;

  @Spec private CommandSpec command;

  @Option(
      names = "--rent",
      required = true,
      paramLabel = "AMOUNT",
      description = "What the server costs a month, in --currency or else in satoshis.")
  private BigDecimal rent;

  @ArgGroup(exclusive = false)
  private Currency currency;

  @Option(
      names = "--cores",
      required = true,
      paramLabel = "N",
      description = "Its CPUs, as Kubernetes counts them.")
  private BigDecimal cores;

  @Option(names = "--memory-gib", required = true, paramLabel = "N", description = "Its memory.")
  private BigDecimal memoryGib;

  @Option(names = "--disk-gib", required = true, paramLabel = "N", description = "Its disk.")
  private BigDecimal diskGib;

  @Option(
      names = "--occupancy",
      defaultValue = "50",
      paramLabel = "PERCENT",
      description = "How much of it tenants reserve on average (default ${DEFAULT-VALUE}).")
  private int occupancy;

  @Option(
      names = "--usage",
      defaultValue = "30",
      paramLabel = "PERCENT",
      description =
          "How much of their reserved CPU and memory they use (default ${DEFAULT-VALUE}).")
  private int usage;

  @Option(
      names = "--margin",
      defaultValue = "30",
      paramLabel = "PERCENT",
      description = "What to earn on top of the rent (default ${DEFAULT-VALUE}).")
  private int margin;

  @Mixin private OutputOption output;

  private static final class Currency {
    @Option(
        names = "--currency",
        required = true,
        paramLabel = "CODE",
        description = "The currency of the rent, such as USD.")
    private String code;

    @Option(
        names = "--rate",
        required = true,
        paramLabel = "PRICE",
        description = "The price of one BSV in that currency.")
    private BigDecimal coinPrice;
  }

  @Override
  public void run() {
    try {
      var values = suggest();
      var text = values.text();
      output.console().answer(() -> text, values.values());
    } catch (IllegalArgumentException e) {
      throw new ParameterException(command.commandLine(), e.getMessage(), e);
    }
  }

  private SuggestedValues suggest() {
    var suggestion =
        new Suggestion(
            amount("--rent", rent, currency == null ? 1_000_000_000_000L : 100_000_000),
            amount("--cores", cores, 100_000),
            amount("--memory-gib", memoryGib, 1_000_000),
            amount("--disk-gib", diskGib, 10_000_000),
            percent("--occupancy", occupancy, 1, 100),
            percent("--usage", usage, 0, 100),
            percent("--margin", margin, 0, 1000));
    if (currency == null) {
      return new SuggestedValues(suggestion, null, null);
    }
    var rate = ExchangeRate.ofCoinPrice(currency.code.toUpperCase(Locale.ROOT), currency.coinPrice);
    return new SuggestedValues(suggestion, rate.code(), currency.coinPrice);
  }

  private static BigDecimal amount(String option, BigDecimal value, long most) {
    if (value.compareTo(BigDecimal.ONE) < 0
        || value.compareTo(BigDecimal.valueOf(most)) > 0
        || value.scale() > MAX_DECIMALS) {
      throw new IllegalArgumentException(
          "%s must be from 1 to %d, with at most %d decimals"
              .formatted(option, most, MAX_DECIMALS));
    }
    return value;
  }

  private static int percent(String option, int value, int least, int most) {
    if (value < least || value > most) {
      throw new IllegalArgumentException(
          "%s must be from %d to %d percent".formatted(option, least, most));
    }
    return value;
  }
}
