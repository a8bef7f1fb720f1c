package network.mandala.cli.agent;

import java.util.List;
import java.util.concurrent.Callable;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.exec.HeldPod;
import network.mandala.cli.exec.StreamCopier;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command in a pod of its own. */
@Command(
    name = "run",
    description =
        "Runs a command in a new pod with the release's image, variables and volume. It also works while the agent crashes, sleeps or waits for its schedule.")
final class RunCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private AgentReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("3m");

  @Option(
      names = {"-t", "--tty"},
      description = "Allocate a terminal (default: if input and output are a terminal).")
  private boolean tty;

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description = "The command and its arguments, after -- (default: a shell).")
  private List<String> command = List.of();

  @Override
  public Integer call() {
    var console = output.console();
    try (var at = target.open();
        var pod = new HeldPod(at.project(reference.project()), reference.name(), null)) {
      return pod.await(console, timeout.duration())
          .run(command, tty || StreamCopier.hasTerminal(), console);
    }
  }
}
