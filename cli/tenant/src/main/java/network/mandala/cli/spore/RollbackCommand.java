package network.mandala.cli.spore;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Goes back to a bundle that has served. */
@Command(
    name = "rollback",
    description =
        "Rolls a spore back to an earlier bundle. During a rollout, returns to the "
            + "bundle that is serving.")
final class RollbackCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("5m");

  @Option(
      names = "--to",
      paramLabel = "SHA256",
      description =
          "A digest that 'mandala spore status' lists, or a prefix of one (default: the "
              + "one that served before).")
  private String to;

  @Override
  public void run() {
    var console = output.console();
    try (var at = target.open()) {
      var project = reference.project(at);
      var spores = project.spores();
      new SporeCostNotice(project, console).beforeSwitch(reference.name());
      var written = spores.rollback(reference.name(), to);
      console.progress("rolling back to " + written.getSpec().bundle().digest());
      var spore = new SporeWaiter(spores, console).await(written, timeout.duration());
      console.answer(() -> SporeText.where(spore), spore);
    }
  }
}
