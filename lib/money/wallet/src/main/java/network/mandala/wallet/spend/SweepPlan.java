package network.mandala.wallet.spend;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.wallet.chain.SignedSpend;
import network.mandala.wallet.spend.WalletSettings.SweepRules;

/**
 * Selects outputs to sweep. Previously refused ones go separately, so they cannot block the rest.
 *
 * @param satoshis that arrive
 */
record SweepPlan(List<StoredUtxo> utxos, long satoshis, long fee) {
  private static final int MOST = 200;
  private static final int MAX_AFTER_REFUSAL = 10;

  /**
   * @param free what can be spent, those with fewer refusals first, then the largest first
   * @param total satoshis of all that can be spent
   */
  static Optional<SweepPlan> of(List<StoredUtxo> free, long total, SweepRules rules) {
    return free.stream()
        .map(StoredUtxo::refusals)
        .distinct()
        .map(
            refusals ->
                of(free.stream().filter(utxo -> utxo.refusals() == refusals).toList(), refusals)
                    .within(total, rules))
        .flatMap(Optional::stream)
        .findFirst();
  }

  private static Group of(List<StoredUtxo> utxos, int refusals) {
    return new Group(utxos, refusals);
  }

  private record Group(List<StoredUtxo> utxos, int refusals) {
    Optional<SweepPlan> within(long total, SweepRules rules) {
      long left = total;
      var taken = new ArrayList<StoredUtxo>();
      for (var utxo : utxos) {
        boolean pays = utxo.satoshis() > inputFee(rules);
        if (taken.size() < most() && pays && left - utxo.satoshis() >= rules.keep()) {
          taken.add(utxo);
          left -= utxo.satoshis();
        }
      }
      long fee = SignedSpend.fee(taken.size(), 1, rules.feePerKilobyte());
      long arriving = total - left - fee;
      // Small payments can fill a transaction without reaching the threshold.
      long waiting = taken.size() == MOST ? total - rules.keep() : total - left;
      boolean enough = refusals > 0 || waiting >= rules.above();
      return taken.isEmpty() || arriving < 1 || !enough
          ? Optional.empty()
          : Optional.of(new SweepPlan(List.copyOf(taken), arriving, fee));
    }

    private int most() {
      return switch (refusals) {
        case 0 -> MOST;
        case 1 -> MAX_AFTER_REFUSAL;
        default -> 1;
      };
    }

    private static long inputFee(SweepRules rules) {
      return SignedSpend.fee(2, 1, rules.feePerKilobyte())
          - SignedSpend.fee(1, 1, rules.feePerKilobyte());
    }
  }
}
