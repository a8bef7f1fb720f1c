package network.mandala.wallet.spend;

import static org.assertj.core.api.Assertions.assertThat;
import static org.quicktheories.QuickTheory.qt;
import static org.quicktheories.generators.SourceDSL.lists;
import static org.quicktheories.generators.SourceDSL.longs;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.chain.TxId;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.spend.WalletSettings.SweepRules;
import org.junit.jupiter.api.Test;

class SweepPlanTest {
  private static final SweepRules RULES = new SweepRules(1000, 0, 100);

  @Test
  void nothingIsSweptBelowTheThreshold() {
    assertThat(plan(RULES, 400, 599)).isEmpty();
  }

  @Test
  void everythingIsSweptFromTheThresholdOn() {
    // 14 + 2 x 148 + 34 bytes at 100 for 1000.
    assertThat(plan(RULES, 400, 600).orElseThrow())
        .extracting("satoshis", "fee")
        .containsExactly(965L, 35L);
  }

  @Test
  void manySmallPaymentsAreSweptOnceTheirTotalReachesTheThreshold() {
    var payments = new long[1000];
    Arrays.fill(payments, 100);

    assertThat(plan(new SweepRules(100_000, 0, 100), payments).orElseThrow().utxos()).hasSize(200);
    assertThat(plan(new SweepRules(100_001, 0, 100), payments)).isEmpty();
    assertThat(plan(new SweepRules(100_000, 1, 100), payments)).isEmpty();
  }

  @Test
  void whatCostsMoreThanItIsWorthStays() {
    var plan = plan(RULES, 5000, 14).orElseThrow();

    assertThat(plan.utxos()).hasSize(1);
    assertThat(plan.satoshis()).isEqualTo(5000 - 20);
  }

  @Test
  void whatIsToBeKeptStays() {
    var plan = plan(new SweepRules(1000, 700, 100), 5000, 600, 500, 300).orElseThrow();

    assertThat(plan.utxos()).extracting(StoredUtxo::satoshis).containsExactly(5000L, 600L);
    assertThat(plan(new SweepRules(1, 6401, 100), 5000, 600, 500, 300)).isEmpty();
  }

  /** One output that cannot be spent keeps no other from being swept. */
  @Test
  void whatWasRefusedGoesInSmallerCompany() {
    var bad = new ArrayList<StoredUtxo>();
    for (int i = 0; i < 30; i++) {
      bad.add(utxo(i, 100, 1));
    }
    bad.add(utxo(30, 9000, 2));
    bad.add(utxo(31, 8000, 2));
    assertThat(SweepPlan.of(bad, 20_000, RULES).orElseThrow().utxos()).hasSize(10);

    bad.removeIf(utxo -> utxo.refusals() == 1);
    assertThat(SweepPlan.of(bad, 17_000, RULES).orElseThrow().utxos()).hasSize(1);

    bad.addFirst(utxo(32, 1500, 0));
    assertThat(SweepPlan.of(bad, 18_500, RULES).orElseThrow().utxos())
        .extracting(StoredUtxo::satoshis)
        .containsExactly(1500L);
  }

  @Test
  void whatArrivesAndWhatMinersGetIsWhatIsSpent() {
    qt().forAll(
            lists().of(longs().between(1, 3_000_000)).ofSizeBetween(0, 300),
            longs().between(1, 100_000),
            longs().between(0, 1_000_000),
            longs().between(1, 5_000))
        .checkAssert(
            (satoshis, above, keep, fee) -> {
              var rules = new SweepRules(above, keep, fee);
              var all = utxos(satoshis.stream().mapToLong(Long::longValue).toArray());
              long total = satoshis.stream().mapToLong(Long::longValue).sum();
              SweepPlan.of(all, total, rules)
                  .ifPresent(
                      plan -> {
                        long spent = plan.utxos().stream().mapToLong(StoredUtxo::satoshis).sum();
                        assertThat(plan.satoshis() + plan.fee()).isEqualTo(spent);
                        assertThat(plan.satoshis()).isPositive();
                        assertThat(plan.utxos().size() < 200 ? spent : total - keep)
                            .isGreaterThanOrEqualTo(above);
                        assertThat(total - spent).isGreaterThanOrEqualTo(keep);
                        assertThat(plan.utxos())
                            .hasSizeLessThanOrEqualTo(200)
                            .doesNotHaveDuplicates();
                      });
            });
  }

  private static Optional<SweepPlan> plan(SweepRules rules, long... satoshis) {
    return SweepPlan.of(utxos(satoshis), Arrays.stream(satoshis).sum(), rules);
  }

  private static List<StoredUtxo> utxos(long... satoshis) {
    var utxos = new ArrayList<StoredUtxo>();
    for (long one : satoshis) {
      utxos.add(utxo(utxos.size(), one, 0));
    }
    utxos.sort(Comparator.comparing(StoredUtxo::satoshis).reversed());
    return utxos;
  }

  private static StoredUtxo utxo(long id, long satoshis, int refusals) {
    return new StoredUtxo(
        id,
        new TxId("ab".repeat(32)),
        (int) id,
        new TxOutput(satoshis, new byte[] {0x51}),
        "prefix",
        "suffix",
        WalletKey.anyone().publicKey(),
        refusals);
  }
}
