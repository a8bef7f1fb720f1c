package network.mandala.wallet.deposit;

import java.nio.channels.UnresolvedAddressException;
import java.util.Objects;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.wallet.chain.ChainServiceUnavailable;

/** Says what a provider can do about a service that fails. */
final class Remedies {
  private Remedies() {}

  /**
   * @param service arc, headers or index, as in the chart's values
   */
  static PaymentFinding of(String network, String service, ChainServiceUnavailable failure) {
    var url = "bridge.payments.%s.%sUrl".formatted(network, service);
    var token = "%s-%s in the Secret of bridge.payments.tokensSecret".formatted(network, service);
    var detail = failure.getMessage();
    String remedy;
    if (isCausedBy(failure, UnresolvedAddressException.class)) {
      detail += ": its name is not in DNS";
      remedy = "Check the host name in " + url + ", and the cluster's DNS.";
    } else if (isCausedBy(failure, SSLException.class)) {
      detail += ": TLS failed";
      remedy = "Check that " + url + " serves HTTPS with a certificate that the bridge trusts.";
    } else {
      remedy =
          switch (failure.reason()) {
            case UNREACHABLE ->
                "Check " + url + ", and that no firewall blocks the bridge's pods from it.";
            case DENIED -> "Set " + token + ", and restart the bridge.";
            case RATE_LIMITED ->
                service.equals("index")
                    ? "Lower bridge.payments.deposits.requestsPerSecond, or set a paid key as "
                        + token
                        + "."
                    : "Set a paid key as " + token + ", or use another service.";
            case UNEXPECTED -> "Check " + url + ". If it is right, the service is down: try later.";
          };
    }
    return new PaymentFinding(network, service, PaymentFinding.Result.FAILED, detail, remedy);
  }

  private static boolean isCausedBy(Throwable failure, Class<?> type) {
    return Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
        .limit(10)
        .anyMatch(type::isInstance);
  }
}
