package network.mandala.bridge.config;

import java.net.URI;
import java.time.Duration;
import java.util.List;
import network.mandala.runtime.config.ConfigReader;
import network.mandala.wallet.chain.Arc;
import network.mandala.wallet.payment.PaymentSettings;
import network.mandala.wallet.payment.PaymentSettings.Services;

/** The keys that begin with payments. */
final class PaymentsSection {
  private static final String ARC = "arc";
  private static final String TRUSTED_TEST = "trusted-test";
  private static final long ALL_SATOSHIS = 2_100_000_000_000_000L;

  private PaymentsSection() {}

  static PaymentSettings read(ConfigReader in) {
    var settings = settings(in);
    in.require(
        settings.waitTime().compareTo(Arc.LONGEST_WAIT) <= 0,
        "payments.waitTime: must be at most " + Arc.LONGEST_WAIT.toSeconds() + "s");
    in.require(
        !settings.playMoney() || (settings.main() == null && settings.test() == null),
        "payments.playMoney: cannot be combined with payments.main or payments.test");
    return settings;
  }

  private static PaymentSettings settings(ConfigReader in) {
    return new PaymentSettings(
        in.oneOf(
                "payments.verifier",
                List.of(ARC, TRUSTED_TEST),
                ARC,
                "how payments are verified: arc checks with miners and block headers; "
                    + "trusted-test accepts any well-formed testnet transaction and refuses mainnet "
                    + "payments")
            .equals(TRUSTED_TEST),
        in.duration(
            "payments.prefixLife", Duration.ofMinutes(15), "how long a payment request is valid"),
        in.longBetween(
            "payments.most", 1, ALL_SATOSHIS, ALL_SATOSHIS, "maximum satoshis per payment"),
        in.duration(
            "payments.waitTime",
            Duration.ofSeconds(10),
            "how long a call waits for a miner to see its payment, at most 30s; after that "
                + "it is credited in the background"),
        services(in, "main", "mainnet"),
        services(in, "test", "testnet"),
        in.texts(
            "payments.testPayers", "identity keys that may pay with testnet coins, or * for all"),
        in.pathOrNull(
            "payments.bucketFolder",
            "directory with the settings of the bucket that archives payments"),
        deposits(in),
        in.flag(
            "payments.playMoney", false, "deposits are play money; only for the domain localhost"));
  }

  private static PaymentSettings.Deposits deposits(ConfigReader in) {
    return new PaymentSettings.Deposits(
        in.duration(
            "payments.deposits.interval",
            Duration.ofMinutes(1),
            "how often each deposit address is asked about, if the rate allows it"),
        in.intBetween(
            "payments.deposits.requestsPerSecond",
            1,
            1000,
            3,
            "the rate that the address index allows"),
        in.longBetween(
            "payments.deposits.largeSatoshis",
            1,
            ALL_SATOSHIS,
            100_000_000,
            "deposits of this sum or more need six confirmations instead of one"));
  }

  private static Services services(ConfigReader in, String key, String network) {
    var prefix = "payments." + key + ".";
    var arc =
        in.text(
            prefix + "arcUrl", "", "URL of the ARC or Arcade service for " + network + " payments");
    var arcToken =
        in.pathOrNull(prefix + "arcTokenFile", "file with the token for ARC of " + network);
    var headers =
        in.text(prefix + "headersUrl", "", "URL of the block headers service for " + network);
    var headersToken =
        in.pathOrNull(
            prefix + "headersTokenFile", "file with the token for the headers of " + network);
    var index =
        in.text(prefix + "indexUrl", "", "URL of WhatsOnChain's API, for deposits on " + network);
    var indexToken =
        in.pathOrNull(prefix + "indexTokenFile", "file with the key for the index of " + network);
    in.require(isUrl(index), prefix + "indexUrl: must be a URL that begins with http");
    in.require(
        index.isEmpty() || !arc.isEmpty(), prefix + "indexUrl: needs arcUrl and headersUrl too");
    in.require(
        index.isEmpty() || !server(index).equalsIgnoreCase(server(headers)),
        prefix + "headersUrl: must be another party than indexUrl, whose proofs it checks");
    in.require(
        arc.isEmpty() == headers.isEmpty(),
        prefix + "arcUrl: must be given together with " + prefix + "headersUrl, or neither");
    in.require(isUrl(arc), prefix + "arcUrl: must be a URL that begins with http");
    in.require(isUrl(headers), prefix + "headersUrl: must be a URL that begins with http");
    return arc.isEmpty() || !isUrl(arc) || !isUrl(headers) || !isUrl(index)
        ? null
        : new Services(
            URI.create(arc),
            arcToken,
            URI.create(headers),
            headersToken,
            index.isEmpty() ? null : URI.create(index),
            indexToken);
  }

  private static String server(String url) {
    return url.replaceFirst("^https?://([^/]*).*", "$1");
  }

  private static boolean isUrl(String text) {
    try {
      return text.isEmpty() || (URI.create(text).getHost() != null && text.matches("https?://.*"));
    } catch (IllegalArgumentException e) {
      return false;
    }
  }
}
