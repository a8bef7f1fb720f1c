package network.mandala.bridge.deposit;

import network.mandala.accounting.money.Network;
import network.mandala.bridge.chain.Destination;
import network.mandala.identity.bsv.Counterparty;
import network.mandala.identity.bsv.PaymentKeys;
import network.mandala.identity.bsv.WalletKey;

/**
 * A project's address is that of a payment (BRC-29) from the installation key to itself, with the
 * project's ID as suffix. So the wallet spends it like any other output. A stored format.
 */
record DepositKeys(Counterparty self) {
  static final String PREFIX = "deposit";

  static DepositKeys of(WalletKey installation) {
    return new DepositKeys(installation.withSelf());
  }

  String owner() {
    return self.identity().hex();
  }

  String address(String projectId, Network network) {
    var key = PaymentKeys.received(self, PREFIX, projectId).publicKey();
    return Destination.addressOf(PaymentKeys.lockingScript(key), network).orElseThrow();
  }
}
