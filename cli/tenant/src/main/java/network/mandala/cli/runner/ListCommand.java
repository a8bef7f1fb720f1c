package network.mandala.cli.runner;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ListOption;
import network.mandala.cli.console.Table;
import network.mandala.crds.runner.Runner;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows Runners. */
@Command(
    name = "list",
    aliases = "ls",
    description =
        "Shows the runners of a project, or all, with their prices and how busy they are.")
final class ListCommand implements Runnable {
  @Mixin private ListOption output;
  @Mixin private TargetOption target;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description = "Only this project.")
  private String project;

  @Override
  public void run() {

    try (var at = target.open()) {
      var runners = at.list(project, Runner.class, one -> one.runners().list());
      output.answer(
          runners,
          RunnerText::table,
          Table.Column.of("SOURCE", runners, runner -> runner.getSpec().model().source()));
    }
  }
}
