package network.mandala.admin.ledger;

import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import network.mandala.cli.console.Table;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.ledger.deposit.JdbiPaymentChecks;
import network.mandala.ledger.deposit.PaymentFinding;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Has the bridge test its payment services. */
@Command(
    name = "check",
    description = "Has the bridge ask each payment service, and says what to mend.")
final class PaymentsCheckCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private LedgerOption ledger;
  @Mixin private TimeoutOption timeout = new TimeoutOption("3m");

  @Override
  public void run() {
    var console = output.console();
    ledger.use(
        access -> {
          console.progress("waiting for the bridge to ask its services");
          var findings = ask(new JdbiPaymentChecks(access.ledger().database()), timeout.duration());
          console.answer(() -> text(findings), findings);
          if (findings.stream().anyMatch(one -> one.result() == PaymentFinding.Result.FAILED)) {
            throw new Failure("not all payments work: mend what failed, and check again");
          }
        });
  }

  private static List<PaymentFinding> ask(JdbiPaymentChecks checks, Duration timeout) {
    return checks
        .ask(timeout)
        .orElseThrow(
            () ->
                new Failure(
                    "the bridge has not answered: check that bridge.enabled is true, and that the pods of Deployment mandala-bridge are ready, and then try again"));
  }

  static String text(List<PaymentFinding> findings) {
    var table = new Table("NETWORK", "CHECK", "RESULT", "DETAIL");
    for (var one : findings) {
      table.row(
          one.network(), one.subject(), one.result().name().toLowerCase(Locale.ROOT), one.detail());
    }
    var remedies =
        findings.stream()
            .filter(one -> !one.remedy().isEmpty())
            .map(one -> "%s %s: %s".formatted(one.network(), one.subject(), one.remedy()))
            .collect(Collectors.joining("\n"));
    return (table.toString().stripTrailing() + "\n\n" + remedies).stripTrailing();
  }
}
