package network.mandala.wallet.spend;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.wallet.chain.SignedSpend;

/**
 * Selects the outputs for a payment, largest first.
 *
 * @param change what the wallet pays itself; 0: nothing
 */
record FundingPlan(List<StoredUtxo> utxos, long fee, long change) {
  /** Less is not worth an output: miners get it. */
  private static final long MIN_CHANGE = 50;

  /** Empty if there is not enough. */
  static Optional<FundingPlan> of(List<StoredUtxo> free, long satoshis, long feePerKilobyte) {
    var taken = new ArrayList<StoredUtxo>();
    long sum = 0;
    for (var utxo : free) {
      taken.add(utxo);
      sum += utxo.satoshis();
      long alone = SignedSpend.fee(taken.size(), 1, feePerKilobyte);
      long both = SignedSpend.fee(taken.size(), 2, feePerKilobyte);
      if (sum >= satoshis + alone) {
        long change = sum - satoshis - both;
        return Optional.of(
            change >= MIN_CHANGE
                ? new FundingPlan(List.copyOf(taken), both, change)
                : new FundingPlan(List.copyOf(taken), sum - satoshis, 0));
      }
    }
    return Optional.empty();
  }
}
