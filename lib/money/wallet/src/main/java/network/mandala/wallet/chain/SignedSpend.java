package network.mandala.wallet.chain;

import java.util.ArrayList;
import java.util.List;

/** Builds and signs transactions deterministically. */
public final class SignedSpend {
  private static final long VERSION = 1;
  private static final long FINAL = 0xffffffffL;
  private static final byte[] UNSIGNED = {};
  private static final int BASE_BYTES = 14;
  private static final int INPUT_BYTES = 148;
  private static final int OUTPUT_BYTES = 34;
  private static final int KILOBYTE = 1000;

  private SignedSpend() {}

  /** The fee is inputs minus outputs. */
  public static Transaction of(List<Utxo> utxos, List<TxOutput> outputs) {
    var unsigned =
        Transaction.of(
            VERSION, utxos.stream().map(utxo -> input(utxo, UNSIGNED)).toList(), outputs, 0);
    var inputs = new ArrayList<TxInput>();
    for (int i = 0; i < utxos.size(); i++) {
      var utxo = utxos.get(i);
      inputs.add(input(utxo, PublicKeyHash.unlock(unsigned, i, utxo.output(), utxo.key())));
    }
    return Transaction.of(VERSION, inputs, outputs, 0);
  }

  /**
   * The fee of a transaction whose outputs are hashes of keys.
   *
   * @param perKilobyte satoshis for 1000 bytes
   */
  public static long fee(int inputs, int outputs, long perKilobyte) {
    long bytes = BASE_BYTES + (long) INPUT_BYTES * inputs + (long) OUTPUT_BYTES * outputs;
    return Math.max(1, Math.ceilDiv(Math.multiplyExact(bytes, perKilobyte), KILOBYTE));
  }

  private static TxInput input(Utxo utxo, byte[] script) {
    return new TxInput(utxo.transaction(), utxo.index(), script, FINAL);
  }
}
