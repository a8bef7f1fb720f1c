package network.mandala.bridge.config;

import java.time.Duration;
import network.mandala.accounting.money.Network;
import network.mandala.runtime.config.ConfigReader;
import network.mandala.wallet.chain.Destination;
import network.mandala.wallet.chain.InvalidChainData;
import network.mandala.wallet.chain.TxOutput;
import network.mandala.wallet.spend.WalletSettings;
import network.mandala.wallet.spend.WalletSettings.SweepRules;

/** The keys that begin with wallet. */
final class WalletSection {
  private WalletSection() {}

  static WalletSettings read(ConfigReader in) {
    return new WalletSettings(
        destination(in, "main", "mainnet", Network.MAIN),
        destination(in, "test", "testnet", Network.TEST),
        new SweepRules(
            in.longBetween(
                "wallet.sweepAbove",
                1,
                TxOutput.MOST,
                100_000,
                "confirmed deposits, in satoshis, that trigger a sweep"),
            in.longBetween("wallet.keep", 0, TxOutput.MOST, 0, "satoshis to keep in each wallet"),
            in.longBetween(
                "wallet.feePerKilobyte",
                1,
                1_000_000,
                100,
                "miner fee in satoshis per 1000 bytes")),
        in.longBetween(
            "wallet.funding",
            0,
            100_000_000,
            500,
            "satoshis paid once to a project's key, from the project's balance; 0 disables "
                + "it"),
        in.duration("wallet.every", Duration.ofMinutes(1), "how often to fund keys and sweep"));
  }

  private static Destination destination(
      ConfigReader in, String key, String network, Network which) {
    var name = "wallet." + key + ".sweepTo";
    var text =
        in.text(
            name,
            "",
            "address or public key that deposits of "
                + network
                + " are swept to; empty keeps them in the installation's wallet");
    try {
      return text.isEmpty() ? null : Destination.parse(text, which);
    } catch (InvalidChainData e) {
      in.require(false, name + ": " + e.getMessage());
      return null;
    }
  }
}
