package network.mandala.bridge.config;

import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import network.mandala.lightning.LndAccess;
import network.mandala.runtime.config.ConfigReader;
import network.mandala.wallet.lightning.LightningSettings;

/** The keys of the section {@code lightning}. */
final class LightningSection {
  private LightningSection() {}

  /** Reads the keys and the files that they name. Problems are reported to the reader. */
  static LightningSettings read(ConfigReader in) {
    var url = in.text("lightning.url", "", "REST address of the LND that takes top-ups");
    var folder =
        in.text(
            "lightning.folder",
            "/etc/mandala-lnd",
            "directory with LND's invoice.macaroon and tls.cert");
    int bsvPerBtc =
        in.intBetween(
            "lightning.bsvPerBtc",
            0,
            1_000_000_000,
            0,
            "satoshis of balance that one Bitcoin satoshi buys");
    var life =
        in.duration(
            "lightning.invoiceLife", Duration.ofMinutes(15), "how long an invoice can be paid");
    in.require(
        url.isEmpty() || bsvPerBtc > 0,
        "lightning.bsvPerBtc: is needed with lightning.url; set how many BSV one BTC is worth");
    return new LightningSettings(url.isEmpty() ? null : load(in, url, folder), bsvPerBtc, life);
  }

  private static LndAccess load(ConfigReader in, String url, String folder) {
    try {
      return LndAccess.load(
          URI.create(url), Path.of(folder, "invoice.macaroon"), Path.of(folder, "tls.cert"));
    } catch (IllegalArgumentException e) {
      in.require(false, "lightning: " + e.getMessage());
      return null;
    }
  }
}
