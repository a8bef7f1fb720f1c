package network.mandala.cli.agent;

import java.util.List;
import java.util.concurrent.Callable;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.exec.PodShell;
import network.mandala.cli.exec.StreamCopier;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs a command beside the program of an Agent. */
@Command(
    name = "exec",
    description = {
      "Runs a command in a pod of an agent, with the agent's files and variables.",
      "Standard input and the exit code are passed through."
    })
final class ExecCommand implements Callable<Integer> {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("3m");

  @Option(
      names = {"-t", "--tty"},
      description = "Allocate a terminal (default: if input and output are a terminal).")
  private boolean tty;

  @Option(
      names = "--pod",
      paramLabel = "POD",
      description = "Pod to use (default: the newest ready one).")
  private String pod;

  @Parameters(
      index = "1..*",
      paramLabel = "COMMAND",
      description = "The command and its arguments, after -- (default: a shell).")
  private List<String> command = List.of();

  @Override
  public Integer call() {
    var console = output.console();
    try (var at = place.open()) {
      var project = at.project(reference.project());
      if (pod == null) {
        new AgentWaiter(project, console).wake(reference.name(), timeout.duration());
      }
      return new PodShell(project, reference.name(), pod)
          .run(command, tty || StreamCopier.hasTerminal(), console);
    }
  }
}
