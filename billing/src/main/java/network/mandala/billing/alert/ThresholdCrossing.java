package network.mandala.billing.alert;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import network.mandala.accounting.money.EntryKind;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.journal.BalanceChange;

/**
 * An entry of the journal by which the balance went past thresholds.
 *
 * @param balance after the entry
 * @param thresholds those that were crossed, highest first; at least one
 */
record ThresholdCrossing(
    long entryId, Direction direction, Satoshis balance, List<Satoshis> thresholds, Instant at) {

  ThresholdCrossing {
    thresholds = List.copyOf(thresholds);
  }

  /**
   * The crossings of one project.
   *
   * <p>A balance crosses a threshold when it moves from at or above it to below it, or back. So
   * each crossing is reported once, without stored state. The welcome credit is ignored.
   *
   * @param before the balance before the first movement
   * @param movements in the order of the journal
   */
  static List<ThresholdCrossing> among(
      Satoshis before, List<BalanceChange> movements, Collection<Satoshis> thresholds) {
    var crossings = new ArrayList<ThresholdCrossing>();
    var old = before;
    for (var movement : movements) {
      var now = movement.balanceAfter();
      var direction = now.compareTo(old) < 0 ? Direction.FELL : Direction.ROSE;
      var crossed = between(min(old, now), max(old, now), thresholds);
      if (!crossed.isEmpty() && movement.kind() != EntryKind.WELCOME) {
        crossings.add(
            new ThresholdCrossing(movement.entryId(), direction, now, crossed, movement.at()));
      }
      old = now;
    }
    return List.copyOf(crossings);
  }

  /** Those that the lower balance is below and the higher one is not. */
  private static List<Satoshis> between(
      Satoshis lower, Satoshis higher, Collection<Satoshis> thresholds) {
    return thresholds.stream()
        .distinct()
        .filter(threshold -> lower.compareTo(threshold) < 0 && higher.compareTo(threshold) >= 0)
        .sorted(Comparator.reverseOrder())
        .toList();
  }

  private static Satoshis min(Satoshis one, Satoshis other) {
    return one.compareTo(other) <= 0 ? one : other;
  }

  private static Satoshis max(Satoshis one, Satoshis other) {
    return one.compareTo(other) <= 0 ? other : one;
  }
}
