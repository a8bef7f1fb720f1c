package network.mandala.wallet.chain;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;
import org.junit.jupiter.api.Test;

class SpvProofTest {
  private static final WalletKey KEY = WalletKey.parse("22".repeat(32));
  private static final WalletKey OTHER = WalletKey.parse("33".repeat(32));
  private static final byte[] SCRIPT = PaymentKeys.lockingScript(KEY.publicKey());
  private static final long FINAL = 0xffffffffL;

  private final PlayCoins utxos = new PlayCoins(KEY);

  @Test
  void aPaymentFromABlockIsProven() {
    var paid = utxos.payLater(700, SCRIPT);

    var evidence = SpvProof.of(AtomicBeef.parse(paid.beef()));

    assertThat(evidence.unproven()).extracting(Transaction::id).endsWith(paid.id()).hasSize(2);
    assertThat(evidence.roots()).isEqualTo(paid.roots());
  }

  @Test
  void whoPaysMoreThanHeHasIsRefused() {
    var utxo = utxos.utxo(1000);
    var tooMuch = utxos.spend(utxo, List.of(new TxOutput(600, SCRIPT), new TxOutput(401, SCRIPT)));

    refused(utxo, List.of(tooMuch), "pays more than it has");
  }

  @Test
  void whoSpendsTwiceIsRefused() {
    var utxo = utxos.utxo(1000);
    var one = utxos.spend(utxo, List.of(new TxOutput(900, SCRIPT)));
    var two = utxos.spend(utxo, List.of(new TxOutput(800, SCRIPT)));
    var both = join(one, two);

    refused(utxo, List.of(one, two, both), "is spent twice");
  }

  @Test
  void whoSignsForAnotherIsRefused() {
    var utxo = new PlayCoins(OTHER).utxo(1000);
    var stolen = utxos.spend(utxo, List.of(new TxOutput(900, SCRIPT)));

    refused(utxo, List.of(stolen), "has an invalid signature");
  }

  @Test
  void whoSpendsWhatIsNotThereIsRefused() {
    var utxo = utxos.utxo(1000);
    var missing = utxos.spend(utxos.utxo(5), List.of(new TxOutput(1, SCRIPT)));

    refused(utxo, List.of(missing), "is spent, but is missing");
    var second = input(utxo, 1);
    refused(
        utxo,
        List.of(Transaction.of(1, List.of(second), List.of(new TxOutput(1, SCRIPT)), 0)),
        "has no such output");
  }

  @Test
  void whatIsNotMinedCanBeReplacedWhileALockTimeCounts() {
    var utxo = utxos.utxo(1000);
    var outputs = List.of(new TxOutput(900, SCRIPT));
    var locked = utxos.spend(utxo, outputs, 0, 2_000_000_000L);
    var child = utxos.spend(locked, List.of(new TxOutput(800, SCRIPT)));

    assertThat(beef(utxo, List.of(locked)).isReplaceable()).isTrue();
    assertThat(beef(utxo, List.of(locked, child)).isReplaceable()).isTrue();
    assertThat(beef(locked, List.of(child)).isReplaceable()).as("spends what is mined").isFalse();
    assertThat(beef(utxo, List.of(utxos.spend(utxo, outputs, 0, 0))).isReplaceable()).isFalse();
    assertThat(beef(utxo, List.of(utxos.spend(utxo, outputs, FINAL, 7))).isReplaceable()).isFalse();
  }

  @Test
  void otherScriptsAreCounted() {
    var open =
        Transaction.of(
            1,
            List.of(new TxInput(new TxId("ab".repeat(32)), 0, new byte[0], FINAL)),
            List.of(new TxOutput(1000, new byte[] {0x51})),
            0);
    var spent = Transaction.of(1, List.of(input(open, 0)), List.of(new TxOutput(900, SCRIPT)), 0);

    assertThat(SpvProof.of(beef(open, List.of(spent))).unchecked()).isEqualTo(1);
  }

  @Test
  void aLongChainThatNobodyMinedIsRefused() {
    var utxo = utxos.utxo(1_000_000);
    var chain = new ArrayList<Transaction>();
    var last = utxo;
    for (int i = 1; i <= 101; i++) {
      last = utxos.spend(last, List.of(new TxOutput(1_000_000 - i, SCRIPT)));
      chain.add(last);
    }

    assertThat(SpvProof.of(beef(utxo, chain.subList(0, 100))).unproven()).hasSize(100);
    refused(utxo, chain, "too many unconfirmed transactions");
  }

  @Test
  void aMissingSubjectIsRefusedAndWhatItDoesNotNeedIsLeftOut() {
    var paid = utxos.pay(10, SCRIPT);
    var hex = HexFormat.of().formatHex(paid.beef());
    var other = hex.replace(HexFormat.of().formatHex(paid.id().bytes()), "ab".repeat(32));

    assertThatThrownBy(() -> AtomicBeef.parse(HexFormat.of().parseHex(other)))
        .hasMessage("the subject transaction is missing");
    var two = utxos.payAgain(paid, 5, SCRIPT);
    var unrelated =
        new PlayCoins.Paid(
            two.transaction(), List.of(paid.transaction(), two.transaction()), paid.utxo());
    var evidence = SpvProof.of(AtomicBeef.parse(unrelated.beef()));
    assertThat(evidence.unproven()).extracting(Transaction::id).containsExactly(two.id());
    assertThat(evidence.all()).hasSize(2);
  }

  private Transaction join(Transaction one, Transaction two) {
    var inputs = List.of(input(one, 0), input(two, 0));
    var unsigned = Transaction.of(1, inputs, List.of(new TxOutput(1, SCRIPT)), 0);
    var signed = new ArrayList<TxInput>();
    for (int i = 0; i < 2; i++) {
      var source = (i == 0 ? one : two).outputs().getFirst();
      var input = inputs.get(i);
      signed.add(
          new TxInput(input.source(), 0, PublicKeyHash.unlock(unsigned, i, source, KEY), FINAL));
    }
    return Transaction.of(1, signed, unsigned.outputs(), 0);
  }

  private static TxInput input(Transaction source, long index) {
    return new TxInput(source.id(), index, new byte[0], FINAL);
  }

  private static void refused(Transaction utxo, List<Transaction> unproven, String why) {
    assertThatThrownBy(() -> SpvProof.of(beef(utxo, unproven)))
        .isInstanceOf(InvalidChainData.class)
        .hasMessageContaining(why);
  }

  private static AtomicBeef beef(Transaction utxo, List<Transaction> unproven) {
    var all = new LinkedHashMap<TxId, Transaction>();
    all.put(utxo.id(), utxo);
    unproven.forEach(transaction -> all.put(transaction.id(), transaction));
    return new AtomicBeef(
        unproven.getLast(),
        new Beef(all, Map.of(utxo.id(), MerklePath.parse(PlayCoins.path(utxo)))));
  }
}
