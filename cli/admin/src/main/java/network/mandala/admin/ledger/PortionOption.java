package network.mandala.admin.ledger;

import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.journal.Portion;
import picocli.CommandLine.Option;

/** Which part of a project's balance the provider moves. */
final class PortionOption {
  @Option(
      names = "--include-granted",
      description = "Also take welcome credit, vouchers, adjustments and earnings.")
  private boolean includeGranted;

  Portion of(Satoshis amount) {
    return new Portion(
        amount == null ? null : amount.value(),
        includeGranted ? Portion.Source.PAID_AND_GRANTED : Portion.Source.PAID);
  }
}
