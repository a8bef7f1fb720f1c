package network.mandala.ledger.call;

import java.util.List;
import network.mandala.accounting.receipt.CallReceiptBody;

/**
 * The sums of some calls.
 *
 * @param satoshis their prices
 * @param share the provider's part, in satoshis
 */
public record CallTotals(long calls, long satoshis, long share) {
  static CallTotals of(List<RecordedCall> calls) {
    var bodies = calls.stream().map(call -> call.receipt().body()).toList();
    return new CallTotals(
        bodies.size(),
        bodies.stream().mapToLong(CallReceiptBody::satoshis).sum(),
        bodies.stream().mapToLong(CallReceiptBody::shareSatoshis).sum());
  }

  CallTotals plus(CallTotals other) {
    return new CallTotals(calls + other.calls, satoshis + other.satoshis, share + other.share);
  }

  long earned() {
    return satoshis - share;
  }

  String text() {
    return "%d calls for %d sat with a share of %d sat".formatted(calls, satoshis, share);
  }
}
