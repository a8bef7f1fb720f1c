package network.mandala.gateway.payment;

import java.net.URI;
import java.nio.file.Path;
import network.mandala.lightning.LndAccess;
import network.mandala.runtime.config.ConfigReader;

/**
 * The provider's LND, and the limits of its invoices for each minute and replica.
 *
 * @param lnd null if there is none
 */
public record LightningSettings(
    LndAccess lnd, ExchangeRate rate, int invoicesPerMinute, int invoicesPerKey) {
  /** No LND and no rate. */
  public static final LightningSettings NONE = new LightningSettings(null, ExchangeRate.PAR, 1, 1);

  private static final int MILLION = 1_000_000;

  /** Reads the keys and the files that they name. Problems are reported to the reader. */
  public static LightningSettings read(ConfigReader in) {
    var url = in.text("payment.lightning.url", "", "REST address of the LND that issues invoices");
    var macaroon = in.text("payment.lightning.macaroonFile", "", "LND's invoice.macaroon");
    var certificate = in.text("payment.lightning.certificateFile", "", "LND's tls.cert");
    int bsvPerBtc =
        in.intBetween(
            "payment.lightning.bsvPerBtc",
            0,
            1000 * MILLION,
            0,
            "BSV satoshis of a price that one Bitcoin satoshi pays; 1 if prices are in Bitcoin");
    in.require(
        url.isEmpty() || bsvPerBtc > 0,
        "payment.lightning.bsvPerBtc: is needed with payment.lightning.url, because prices are in BSV and Lightning pays in Bitcoin; set how many BSV one BTC is worth, or 1 if your prices are in Bitcoin");
    return new LightningSettings(
        url.isEmpty() ? null : loadAccess(in, url, macaroon, certificate),
        new ExchangeRate(Math.max(1, bsvPerBtc)),
        in.intBetween(
            "payment.lightning.invoicesPerMinute",
            1,
            MILLION,
            600,
            "new invoices per minute and replica"),
        in.intBetween(
            "payment.lightning.invoicesPerKey", 1, MILLION, 120, "how many of them one key gets"));
  }

  private static LndAccess loadAccess(
      ConfigReader in, String url, String macaroon, String certificate) {
    if (macaroon.isEmpty() || certificate.isEmpty()) {
      in.require(
          false,
          "payment.lightning.url: needs payment.lightning.macaroonFile and payment.lightning.certificateFile");
      return null;
    }
    try {
      return LndAccess.load(URI.create(url), Path.of(macaroon), Path.of(certificate));
    } catch (IllegalArgumentException e) {
      in.require(false, "payment.lightning: " + e.getMessage());
      return null;
    }
  }

  boolean hasLnd() {
    return lnd != null;
  }
}
