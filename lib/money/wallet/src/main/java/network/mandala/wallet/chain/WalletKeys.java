package network.mandala.wallet.chain;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;

/**
 * Every key that the installation has had, so that what was paid to any of them stays spendable.
 *
 * @param history oldest first; during a rotation it also has the next key
 */
public record WalletKeys(WalletKey current, List<WalletKey> history) {

  public WalletKey oldest() {
    return history.isEmpty() ? current : history.getFirst();
  }

  /** The key from which {@code derive} gives the one that spends this output. */
  public Optional<WalletKey> findOwner(TxOutput output, Function<WalletKey, WalletKey> derive) {
    return Stream.concat(Stream.of(current), history.stream())
        .filter(
            key ->
                Arrays.equals(
                    output.script(), PaymentKeys.lockingScript(derive.apply(key).publicKey())))
        .findFirst();
  }
}
