package network.mandala.wallet.payment;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import network.mandala.accounting.money.Network;
import network.mandala.wallet.chain.Arc;
import network.mandala.wallet.chain.HeadersAtAddress;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The verifier of each network. */
public final class Verifiers implements AutoCloseable {
  private static final Logger log = LoggerFactory.getLogger(Verifiers.class);
  private static final Duration HEADERS = Duration.ofSeconds(10);

  private final Verifier main;
  private final Verifier test;
  private final List<Runnable> closing;

  public Verifiers(Verifier main, Verifier test) {
    this(main, test, List.of());
  }

  private Verifiers(Verifier main, Verifier test, List<Runnable> closing) {
    this.main = main;
    this.test = test;
    this.closing = closing;
  }

  /**
   * @throws IOException if the file of a token cannot be read
   */
  public static Verifiers open(PaymentSettings settings) throws IOException {
    if (settings.trustsTests()) {
      log.warn(
          "TEST PAYMENTS ARE NOT VERIFIED (payments.verifier: trusted-test): anyone can "
              + "credit a testnet project without paying");
      return trustedTest();
    }
    var closing = new ArrayList<Runnable>();
    return new Verifiers(
        chain("mainnet", settings.main(), settings.waitTime(), closing),
        chain("testnet", settings.test(), settings.waitTime(), closing),
        closing);
  }

  /** Trusts testnet payments and refuses mainnet ones. */
  public static Verifiers trustedTest() {
    return new Verifiers(
        new Verifier.None(
            "This provider is in test mode (payments.verifier: trusted-test) and accepts no"
                + " payments for mainnet projects."),
        new Verifier.TrustedTest());
  }

  private static Verifier chain(
      String network,
      PaymentSettings.@Nullable Services services,
      Duration wait,
      List<Runnable> closing)
      throws IOException {
    if (services == null) {
      return new Verifier.None("This provider accepts no payments on " + network + ".");
    }
    var arc = new Arc(services.arc(), token(services.arcToken()), wait);
    closing.add(arc::close);
    var headers = new HeadersAtAddress(services.headers(), token(services.headersToken()), HEADERS);
    closing.add(headers::close);
    return new Verifier.Chain(arc, headers);
  }

  /** Empty for null. */
  public static String token(@Nullable Path file) throws IOException {
    return file == null ? "" : Files.readString(file).strip();
  }

  public Verifier of(Network network) {
    return network == Network.TEST ? test : main;
  }

  @Override
  public void close() {
    closing.forEach(Runnable::run);
  }
}
