package network.mandala.bridge.payment;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.function.Predicate;
import network.mandala.accounting.money.Network;
import network.mandala.bridge.route.Call;
import network.mandala.crds.project.Project;
import network.mandala.identity.PublicKey;
import network.mandala.ledger.project.Projects;
import network.mandala.runtime.http.Refusal;
import network.mandala.runtime.http.Reply;
import network.mandala.wallet.payment.PaymentRefused;
import network.mandala.wallet.payment.TopUp;
import network.mandala.wallet.payment.TopUps;

/** Top-ups as the published clients know them: 402, then the same request with a payment. */
public final class PaymentEndpoints {
  /** The request header that carries a payment. */
  public static final String HEADER = "x-bsv-payment";

  private static final String VERSION = "1.0";
  private static final int NOT_OFFERED = 501;
  private static final Duration POLL_INTERVAL = Duration.ofMillis(250);

  private final TopUps topUps;
  private final Projects accounts;
  private final long most;
  private final Duration opening;
  private final Predicate<PublicKey> testPayers;

  /**
   * @param most maximum satoshis per payment
   * @param opening how long to wait for a new project's account; some clients mistake a retry reply
   *     for a completed payment
   */
  public PaymentEndpoints(
      TopUps topUps,
      Projects accounts,
      long most,
      Duration opening,
      Predicate<PublicKey> testPayers) {
    this.testPayers = testPayers;
    this.topUps = topUps;
    this.accounts = accounts;
    this.most = most;
    this.opening = opening;
  }

  public Reply pay(Call call, Project project) {
    var amount =
        TopUpAmount.parse(call.body().path("amount"))
            .orElseThrow(() -> Refusal.of(400, "Invalid amount. Must be a positive number."));
    if (amount > most) {
      throw Refusal.of(
          400, "Invalid amount. At most " + most + " satoshis are accepted per payment.");
    }
    var network = Network.valueOf(project.getSpec().network().name());
    var id = project.getMetadata().getName();
    var blocker = topUps.blocker(network);
    if (blocker.isPresent()) {
      return problem(NOT_OFFERED, "ERR_PAYMENT_NOT_OFFERED", blocker.get());
    }
    if (network == Network.TEST && !testPayers.test(call.identity())) {
      return problem(
          NOT_OFFERED,
          "ERR_PAYMENT_NOT_OFFERED",
          "This provider accepts no testnet coins from your key. Create a mainnet project, or ask the provider to add your key to payments.testPayers.");
    }
    if (!isOpened(id)) {
      return Reply.error(503, "The project is being created; try again").with("retry-after", "2");
    }
    var conflict = accounts.findConflict(id, network);
    if (conflict.isPresent()) {
      return Reply.error(
          409, "No payment is taken: " + conflict.get().describe(id) + ". Create a new project.");
    }
    var header = call.headers().get(HEADER);
    if (header == null) {
      return required(amount, topUps.ask(call.identity(), id, amount));
    }
    try {
      return reply(topUps.pay(call.identity(), id, network, amount, header));
    } catch (PaymentRefused e) {
      return problem(400, e.code(), e.getMessage());
    } catch (CancellationException e) {
      throw Refusal.of(503, "The bridge is shutting down; try again");
    }
  }

  private boolean isOpened(String id) {
    long end = System.nanoTime() + opening.toNanos();
    while (accounts.byId(id).isEmpty()) {
      if (System.nanoTime() - end > 0) {
        return false;
      }
      try {
        Thread.sleep(POLL_INTERVAL);
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        return false;
      }
    }
    return true;
  }

  /** The accepted amounts, in the format of /api/v1. */
  public Reply quote(Call call, Project project) {
    var limits = Map.of("minAmount", 1, "maxAmount", most, "currency", "satoshis");
    var reply = new LinkedHashMap<String, Object>(limits);
    reply.put("message", "Payments of 1 to " + most + " satoshis are accepted");
    reply.put("data", limits);
    return Reply.ok(reply);
  }

  /** The 402 that makes a published client pay. */
  public static Reply required(long satoshis, String prefix) {
    return Reply.json(
            402,
            Map.of(
                "status",
                "error",
                "code",
                "ERR_PAYMENT_REQUIRED",
                "satoshisRequired",
                satoshis,
                "description",
                "A BSV payment is required to complete this request. Provide the X-BSV-Payment"
                    + " header."))
        .with("x-bsv-payment-version", VERSION)
        .with("x-bsv-payment-satoshis-required", Long.toString(satoshis))
        .with("x-bsv-payment-derivation-prefix", prefix);
  }

  private static Reply reply(TopUp topUp) {
    return switch (topUp) {
      case TopUp.Credited credited ->
          Reply.ok(
                  Map.of(
                      "message",
                      "Paid " + credited.satoshis() + " sats. New balance: " + credited.balance()))
              .with("x-bsv-payment-satoshis-paid", Long.toString(credited.satoshis()));
      case TopUp.Waiting waiting ->
          Reply.json(
              202,
              Map.of(
                  "status", "pending",
                  "code", "PAYMENT_PENDING",
                  "message",
                      "The payment is kept and will be credited when the network has seen it; do"
                          + " not pay again. "
                          + waiting.why()));
    };
  }

  private static Reply problem(int status, String code, String why) {
    return Reply.json(
        status, Map.of("status", "error", "code", code, "description", why, "error", why));
  }
}
