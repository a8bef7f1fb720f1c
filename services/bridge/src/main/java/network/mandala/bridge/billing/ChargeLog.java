package network.mandala.bridge.billing;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.StringJoiner;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.receipt.Receipt;
import network.mandala.bridge.log.LogLine;

/** A project's charges as lines of its log, where older servers write them. None is stored. */
public record ChargeLog(BillingStats stats) {
  private static final Instant LAST = Instant.parse("9998-01-01T00:00:00Z");

  /** Oldest first, from the newest {@link BillingStats#MOST} debits. */
  public List<LogLine> of(String projectId) {
    return stats
        .of(projectId, BillingStats.Direction.DEBIT, Instant.EPOCH, LAST)
        .reversed()
        .stream()
        .filter(explained -> explained.entry().kind() == EntryKind.DEBIT)
        .map(ChargeLog::line)
        .toList();
  }

  private static LogLine line(ExplainedEntry explained) {
    var entry = explained.entry();
    return new LogLine(
        entry.at(),
        "Billed %d sat%s. New balance: %d"
            .formatted(
                -entry.amount().value(),
                explained.findReceipt().map(ChargeLog::costs).orElse(""),
                entry.balanceAfter().value()));
  }

  private static String costs(Receipt receipt) {
    var charge = ChargeMetadata.of(receipt);
    var costs = new StringJoiner(", ", " (", ")");
    for (var name : List.of("cpu", "mem", "disk", "net", "gpu", "tee", "tokensIn", "tokensOut")) {
      if (charge.has(name + "Cost")) {
        var cost = charge.get(name + "Cost").decimalValue().toPlainString();
        costs.add(name.toUpperCase(Locale.ROOT) + ":" + cost);
      }
    }
    return costs.toString();
  }
}
