package network.mandala.admin.ledger;

import java.util.Locale;
import network.mandala.accounting.money.Address;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.ledger.journal.Portion;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.wallet.Withdrawal;
import network.mandala.ledger.wallet.WithdrawalRequest;
import network.mandala.tenant.kubeconfig.LedgerAccess;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** What withdraw and refund share: the ledger records the request, and the bridge pays it. */
final class Payout {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TimeoutOption timeout = new TimeoutOption("3m");

  @Option(
      names = "--key",
      paramLabel = "KEY",
      description =
          "Idempotency key. Without one, the same amount within a day is paid once, and a repeat without an amount pays again once the first payment is mined.")
  private String key;

  @Option(names = "--no-wait", description = "Do not wait until the network has accepted it.")
  private boolean noWait;

  static Address address(String text) {
    try {
      return Address.parse(text.strip());
    } catch (IllegalArgumentException e) {
      throw new Failure("ADDRESS cannot be paid: " + e.getMessage(), e);
    }
  }

  /**
   * @param refunded null for the provider's own withdrawal
   */
  void run(LedgerAccess access, Address address, LedgerProject refunded, Portion portion) {
    var console = output.console();
    confirmation.require(
        "Pay %s of %s to %s on %snet? This cannot be undone."
            .formatted(
                portion.satoshis() == null ? "all" : portion.satoshis() + " sat",
                refunded == null ? "the wallet" : "the balance of " + refunded.name(),
                address,
                address.network().name().toLowerCase(Locale.ROOT)));
    var wallets = access.ledger().wallets();
    var projectId = refunded == null ? null : refunded.projectId();
    var requested =
        wallets.withdraw(new WithdrawalRequest(address, projectId, portion, key, access.actor()));
    var recorded = requested.withdrawal();
    console.progress("recorded with the key " + recorded.key());
    if (requested.repeated()) {
      console.progress(
          "this was requested before and is paid only once; to pay again, add a new --key");
    }
    var last =
        noWait && recorded.state() != Withdrawal.State.FAILED
            ? recorded
            : new Polling(console)
                .follow(() -> wallets.withdrawal(recorded.id()), Payout::judge, timeout.duration());
    console.answer(() -> text(last, key != null), last);
  }

  private static Progress judge(Withdrawal withdrawal) {
    var why = withdrawal.why().isEmpty() ? "" : ": " + withdrawal.why();
    return switch (withdrawal.state()) {
      case WAITING -> new Progress.Underway("waiting for the bridge to sign it" + why);
      case SIGNED ->
          new Progress.Underway(
              "waiting for the network to accept " + withdrawal.transaction() + why);
      case SENT, CONFIRMED -> new Progress.Arrived();
      case FAILED ->
          new Progress.Stuck(
              "nothing was paid"
                  + (withdrawal.projectId() == null ? "" : ", and the project keeps its balance")
                  + why);
    };
  }

  /** A shell could change a pasted key with other characters, and a new key pays again. */
  private static String keyAdvice(String key) {
    return key.matches("\\w[\\w.-]*") ? "--key " + key : "its original --key";
  }

  static String text(Withdrawal withdrawal, boolean commandHasKey) {
    return switch (withdrawal.state()) {
      case WAITING, SIGNED, FAILED ->
          "the bridge will pay %s: to follow it, repeat this command%s"
              .formatted(
                  withdrawal.address(),
                  commandHasKey ? "" : " with " + keyAdvice(withdrawal.key()));
      case SENT, CONFIRMED ->
          "paid %d sat to %s in transaction %s (fee %d sat)"
              .formatted(
                  withdrawal.satoshis(),
                  withdrawal.address(),
                  withdrawal.transaction(),
                  withdrawal.feeSatoshis());
    };
  }
}
