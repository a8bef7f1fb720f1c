package network.mandala.wallet.deposit;

import java.util.List;
import java.util.Objects;
import network.mandala.accounting.money.Network;
import network.mandala.wallet.chain.AddressIndex;
import network.mandala.wallet.chain.HeadersAtAddress;
import org.jspecify.annotations.Nullable;

/**
 * A network on which deposits are taken.
 *
 * @param index null if only signed payments are taken
 * @param payers identity keys that may ask for an address, or *
 */
record WatchedChain(
    Network network, @Nullable AddressIndex index, HeadersAtAddress headers, List<String> payers) {

  /** The index, for code that runs only where deposits are taken. */
  AddressIndex requireIndex() {
    return Objects.requireNonNull(index);
  }
}
