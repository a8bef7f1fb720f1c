package network.mandala.cli.agent;

import java.util.Map;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.cli.follow.Progress;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Deletes an Agent and waits until it is gone. */
@Command(
    name = "delete",
    aliases = "rm",
    description =
        "Deletes an agent with its pods and its address. Its data is kept for a while: see 'mandala data'.",
    mixinStandardHelpOptions = true)
final class DeleteCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("2m");

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      confirmation.require(
          "Delete agent %s of project %s at %s with its data?"
              .formatted(reference.name(), reference.project(), at.url()));
      console.progress("deleting agent " + reference.name() + " of project " + reference.project());
      var agents = at.project(reference.project()).agents();
      agents.delete(reference.name());
      new Polling(console)
          .follow(
              () ->
                  TenantError.ifFound(() -> agents.get(reference.name())).isEmpty()
                      && agents.pods(reference.name()).isEmpty(),
              gone -> gone ? new Progress.Arrived() : new Progress.Underway("it is being deleted"),
              timeout.duration());
      console.progress(
          "volumes and databases, if it had any, are kept for a while: see 'mandala data list'");
      console.answer(
          () -> "agent " + reference.name() + " is deleted", Map.of("deleted", reference.name()));
    }
  }
}
