package network.mandala.wallet.deposit;

import java.util.function.BiFunction;
import network.mandala.accounting.money.Network;
import network.mandala.accounting.money.PlayAddress;
import network.mandala.identity.bsv.Counterparty;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.wallet.chain.Destination;

/**
 * A project's address is that of a payment (BRC-29) from the installation key to itself, with the
 * project's ID as suffix. So the wallet spends it like any other output. A stored format.
 */
record DepositKeys(String owner, BiFunction<String, Network, String> addresses) {
  static final String PREFIX = "deposit";

  /** No key belongs to these addresses, so what they get never reaches the wallet. */
  static final DepositKeys PLAY = new DepositKeys("play", PlayAddress::of);

  static DepositKeys of(WalletKey installation) {
    var self = installation.withSelf();
    return new DepositKeys(
        self.identity().hex(), (projectId, network) -> derive(self, projectId, network));
  }

  String address(String projectId, Network network) {
    return addresses.apply(projectId, network);
  }

  private static String derive(Counterparty self, String projectId, Network network) {
    var key = PaymentKeys.received(self, PREFIX, projectId).publicKey();
    return Destination.addressOf(PaymentKeys.lockingScript(key), network).orElseThrow();
  }
}
