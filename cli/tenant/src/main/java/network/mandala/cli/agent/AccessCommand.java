package network.mandala.cli.agent;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.crds.agent.Agent;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows or changes who may call an agent. */
@Command(
    name = "access",
    description =
        "Shows who may call an agent and at which price, or changes that. No pod restarts.")
final class AccessCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private AgentReference reference;
  @Mixin private AccessOptions options;
  @Mixin private TimeoutOption timeout = new TimeoutOption("5m");

  @Option(names = "--no-wait", description = "Return before the change has taken effect.")
  private boolean noWait;

  @Override
  public void run() {
    var console = output.console();
    var choice = options.choice();
    try (var at = target.open()) {
      var project = at.project(reference.project());
      var agent =
          choice.equals(AccessChoice.NONE)
              ? project.agents().get(reference.name())
              : change(project, choice, console);
      var now = AccessChoice.of(agent.getSpec());
      AccessText.advice(agent, reference.project()).ifPresent(console::progress);
      console.answer(() -> String.join("\n", AccessText.lines(now)), now);
    }
  }

  private Agent change(ProjectApi project, AccessChoice choice, Console console) {
    var change = project.agents().access(reference.name(), choice);
    return new AgentWaiter(project, console).await(change, noWait ? null : timeout.duration());
  }
}
