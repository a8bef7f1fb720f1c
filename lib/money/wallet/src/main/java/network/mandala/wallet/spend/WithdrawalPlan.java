package network.mandala.wallet.spend;

import java.util.List;
import java.util.Optional;
import network.mandala.wallet.chain.SignedSpend;
import org.jspecify.annotations.Nullable;

/**
 * Selects the outputs of a withdrawal. The wallet pays the fee on top of a named amount.
 *
 * @param satoshis that arrive
 */
record WithdrawalPlan(FundingPlan inputs, long satoshis) {
  /**
   * Empty if there is not enough.
   *
   * @param asked null: all outputs that are worth their fee
   */
  static Optional<WithdrawalPlan> of(
      List<StoredUtxo> free, @Nullable Long asked, long feePerKilobyte) {
    long inputFee = SignedSpend.fee(2, 1, feePerKilobyte) - SignedSpend.fee(1, 1, feePerKilobyte);
    var worthwhile = free.stream().filter(utxo -> utxo.satoshis() > inputFee).toList();
    if (asked != null) {
      return FundingPlan.of(worthwhile, asked, feePerKilobyte)
          .map(inputs -> new WithdrawalPlan(inputs, asked));
    }
    // As in a sweep, an output that was refused before must not block the others.
    var taken =
        worthwhile.stream()
            .filter(utxo -> utxo.refusals() == worthwhile.getFirst().refusals())
            .toList();
    long fee = SignedSpend.fee(taken.size(), 1, feePerKilobyte);
    long arriving = taken.stream().mapToLong(StoredUtxo::satoshis).sum() - fee;
    return arriving < 1
        ? Optional.empty()
        : Optional.of(new WithdrawalPlan(new FundingPlan(taken, fee, 0), arriving));
  }
}
