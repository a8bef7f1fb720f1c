package network.mandala.wallet.deposit;

import static network.mandala.ledger.deposit.PaymentFinding.Result.FAILED;
import static network.mandala.ledger.deposit.PaymentFinding.Result.OK;
import static network.mandala.ledger.deposit.PaymentFinding.Result.WARNING;

import java.time.Clock;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import network.mandala.accounting.money.Network;
import network.mandala.identity.bsv.WalletKey;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.deposit.JdbiDeposits;
import network.mandala.ledger.deposit.JdbiPaymentChecks;
import network.mandala.ledger.deposit.JdbiPlayPayments;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.wallet.chain.Arc;
import network.mandala.wallet.chain.BlockHeaders.Verdict;
import network.mandala.wallet.chain.ChainRoot;
import network.mandala.wallet.chain.ChainServiceUnavailable;
import network.mandala.wallet.chain.TxId;
import network.mandala.wallet.payment.Verifier;
import network.mandala.wallet.payment.Verifiers;
import network.mandala.wallet.spend.WalletSettings;

/**
 * Asks each configured service what a payment would ask it. It moves no money. The replica that
 * watches for deposits does it, because two replicas would exceed the index's rate. Thread-safe.
 */
public final class PaymentCheck {
  /** The Merkle roots of block 1, by which the networks differ. */
  private static final TxId FIRST_OF_MAIN =
      new TxId("0e3e2357e806b6cdb1f70b54c3a3a17b6714ee1f0e68bebb44a74b1efd512098");

  private static final TxId FIRST_OF_TEST =
      new TxId("f0315ffc38709d70ad5647e22048358dd3745f3ce3874223c80a7c92fab0c8ba");

  private static final TxId NO_TRANSACTION = new TxId("01".repeat(32));
  private static final int MAX_BLOCKS_APART = 2;
  private static final Duration MAX_DELAY = Duration.ofMinutes(15);

  /** Services that hang take 70 seconds by default, and our clients wait for 90. */
  private static final Duration WAIT_FOR_WATCHER = Duration.ofSeconds(80);

  private final List<WatchedChain> chains;
  private final BooleanSupplier isWatcher;
  private final Verifiers verifiers;
  private final WalletSettings wallet;
  private final LedgerDatabase database;
  private final Clock clock;

  PaymentCheck(
      List<WatchedChain> chains,
      BooleanSupplier isWatcher,
      Verifiers verifiers,
      WalletSettings wallet,
      LedgerDatabase database,
      Clock clock) {
    this.chains = chains;
    this.isWatcher = isWatcher;
    this.verifiers = verifiers;
    this.wallet = wallet;
    this.database = database;
    this.clock = clock;
  }

  /** Runs it if the command line or another replica has asked for it. */
  public void answerRequest() {
    if (isWatcher.getAsBoolean()) {
      new JdbiPaymentChecks(database).answer(this::run);
    }
  }

  /** Empty if another replica watches, and does not answer in time. */
  public Optional<List<PaymentFinding>> request() {
    return isWatcher.getAsBoolean()
        ? Optional.of(run())
        : new JdbiPaymentChecks(database).ask(WAIT_FOR_WATCHER);
  }

  List<PaymentFinding> run() {
    if (verifiers.of(Network.TEST) instanceof Verifier.TrustedTest) {
      return List.of(
          new PaymentFinding(
              "test",
              "settings",
              FAILED,
              "testnet payments are credited unchecked, and mainnet payments are refused",
              "Set bridge.payments.verifier to arc and bridge.payments.preset to public."));
    }
    var findings = new ArrayList<PaymentFinding>();
    if (!(verifiers.of(Network.MAIN) instanceof Verifier.Chain)) {
      findings.add(
          new PaymentFinding(
              "main",
              "settings",
              chains.isEmpty() ? FAILED : WARNING,
              "no services are set, so nobody can pay with real coins",
              "Set bridge.payments.preset to public."));
    }
    for (var chain : chains) {
      if (verifiers.of(chain.network()) instanceof Verifier.Chain signed) {
        findings.addAll(new OneNetwork(chain, signed.broadcaster()).check());
      }
    }
    return List.copyOf(findings);
  }

  private final class OneNetwork {
    private final WatchedChain chain;
    private final Arc arc;
    private final String network;
    private final List<PaymentFinding> findings = new ArrayList<>();
    private long headersHeight;
    private long indexHeight;

    OneNetwork(WatchedChain chain, Arc arc) {
      this.chain = chain;
      this.arc = arc;
      this.network = JdbiDeposits.word(chain.network());
    }

    List<PaymentFinding> check() {
      ask("arc", this::arc);
      boolean hasHeaders = ask("headers", this::headers);
      if (chain.index() == null) {
        var remedy = "Set %s.indexUrl, or bridge.payments.preset to public.".formatted(values());
        findings.add(
            finding("index", WARNING, "none is set, so ordinary wallets cannot pay", remedy));
      } else {
        if (ask("index", this::index) && hasHeaders) {
          ask("index", this::agreement);
        }
        findings.add(watcher());
      }
      findings.add(wallet());
      long played =
          new JdbiPlayPayments(database, chain.network())
              .after(0).stream().mapToLong(JdbiPlayPayments.Payment::satoshis).sum();
      if (played > 0) {
        findings.add(
            finding(
                "ledger",
                WARNING,
                "it comes from a local cluster, where %d sat of play money were credited"
                    .formatted(played),
                "Before a refund, look for '(play money)' in 'mandala ledger entries PROJECT', and leave that out."));
      }
      return findings;
    }

    private boolean ask(String service, Supplier<PaymentFinding> question) {
      try {
        findings.add(question.get());
      } catch (ChainServiceUnavailable e) {
        findings.add(Remedies.of(network, service, e));
      }
      return findings.getLast().result() == OK;
    }

    private PaymentFinding arc() {
      arc.status(NO_TRANSACTION);
      return finding("arc", OK, "answers about transactions", "");
    }

    private PaymentFinding headers() {
      headersHeight = chain.headers().tip();
      var first = new ChainRoot(1, chain.network() == Network.MAIN ? FIRST_OF_MAIN : FIRST_OF_TEST);
      return chain.headers().check(Set.of(first)) == Verdict.ON_LONGEST_CHAIN
          ? finding("headers", OK, "at block " + headersHeight, "")
          : otherNetwork("headers");
    }

    private PaymentFinding index() {
      var tip = chain.requireIndex().tip();
      indexHeight = tip.height();
      if (!tip.network().equals(network)) {
        return otherNetwork("index");
      }
      var unused = DepositKeys.of(WalletKey.anyone()).address("check", chain.network());
      chain.requireIndex().confirmed(List.of(unused));
      return finding("index", OK, "lists addresses, at block " + indexHeight, "");
    }

    private PaymentFinding otherNetwork(String service) {
      return finding(
          service,
          FAILED,
          "it does not follow BSV %snet".formatted(network),
          "Set %s.%sUrl to a service of that network.".formatted(values(), service));
    }

    private PaymentFinding agreement() {
      long height = Math.max(1, Math.min(headersHeight, indexHeight) - DepositStep.FINAL_DEPTH);
      if (chain.headers().check(Set.of(chain.requireIndex().root(height)))
          != Verdict.ON_LONGEST_CHAIN) {
        return finding(
            "chain",
            FAILED,
            "index and headers disagree about block " + height,
            "Compare that block with a third explorer, and replace the service that differs.");
      }
      long apart = Math.abs(headersHeight - indexHeight);
      var behind = headersHeight < indexHeight ? "headers" : "index";
      return apart <= MAX_BLOCKS_APART
          ? finding("chain", OK, "index and headers agree", "")
          : finding(
              "chain",
              FAILED,
              "the %s service is %d blocks behind, so new deposits wait".formatted(behind, apart),
              "Wait until it has caught up, or replace %s.%sUrl.".formatted(values(), behind));
    }

    private PaymentFinding watcher() {
      var now = clock.instant();
      var due = new JdbiAddresses(database, chain.network()).findOldestDue().orElse(now);
      var delay = Duration.between(due, now);
      return delay.compareTo(MAX_DELAY) <= 0
          ? finding("watcher", OK, "no address is overdue by more than 15 minutes", "")
          : finding(
              "watcher",
              WARNING,
              "an address is overdue by %d minutes".formatted(delay.toMinutes()),
              "If the services work, get a paid key for the index and raise bridge.payments.deposits.requestsPerSecond.");
    }

    private PaymentFinding wallet() {
      long held = new JdbiCredits(database, chain.network()).countHeld();
      if (held > 0) {
        return finding(
            "wallet",
            WARNING,
            held + " deposits to earlier installation keys are not credited until they are spent",
            "Run 'mandala ledger withdraw ADDRESS'.");
      }
      return (chain.network() == Network.MAIN ? wallet.main() : wallet.test()) != null
          ? finding("wallet", OK, "is swept to your address", "")
          : finding(
              "wallet",
              WARNING,
              "coins stay with the installation key until you withdraw them",
              "Set bridge.wallet.%s.sweepTo to an address of your own wallet.".formatted(network));
    }

    private String values() {
      return "bridge.payments." + network;
    }

    private PaymentFinding finding(
        String subject, PaymentFinding.Result result, String detail, String remedy) {
      return new PaymentFinding(network, subject, result, detail, remedy);
    }
  }
}
