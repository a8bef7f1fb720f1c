package network.mandala.cli.job;

import com.fasterxml.jackson.databind.util.RawValue;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prints the receipt of a job. */
@Command(
    name = "receipt",
    description = "Prints the signed receipt of a job. Check it with mandala receipt verify.")
final class ReceiptCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private JobReference reference;

  @Option(
      names = "--window",
      paramLabel = "NUMBER",
      description = "The receipt of this window of a session, from 1; also while it runs.")
  private Integer window;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var jobs = at.project(reference.project()).jobs();
      var receipt = jobs.receipt(reference.name(), window);
      // As it was signed, in either format.
      console.answer(() -> receipt, new RawValue(receipt));
    }
  }
}
