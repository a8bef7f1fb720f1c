package network.mandala.cli.agent;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.agent.application.Applications;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ConfirmOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.follow.Polling;
import network.mandala.tenant.api.error.TenantError;
import network.mandala.tenant.service.progress.Progress;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Deletes an Agent and waits until it is gone. */
@Command(
    name = "delete",
    aliases = "rm",
    description =
        "Deletes an agent with its pods, its address and its other services. Its data is kept for a while: see 'mandala data'.")
final class DeleteCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ConfirmOption confirmation;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;
  @Mixin private TimeoutOption timeout = new TimeoutOption("2m");
  @Spec private CommandSpec command;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      var agents = at.project(reference.project()).agents();
      var all = agents.list();
      var services =
          Applications.servicesOf(reference.name(), all).stream()
              .map(service -> service.getMetadata().getName())
              .toList();
      var whole =
          reference.name()
              + (services.isEmpty() ? "" : " and its services " + String.join(", ", services));
      confirmation.require(
          "Delete agent %s of project %s at %s with its data?"
              .formatted(whole, reference.project(), at.url()));
      console.progress("deleting agent " + whole + " of project " + reference.project());
      agents.delete(reference.name());
      forgetCopy(at.url());
      for (var service : Applications.unrecordedServicesOf(reference.name(), all)) {
        console.progress(
            "warning: %1$s seems to be a service of it, but has no record of that, and stays: mandala agent delete %1$s --project %2$s"
                .formatted(service.getMetadata().getName(), ShellWords.quote(reference.project())));
      }
      new Polling(console)
          .follow(
              () ->
                  Stream.concat(Stream.of(reference.name()), services.stream())
                      .allMatch(
                          name ->
                              TenantError.ifFound(() -> agents.get(name)).isEmpty()
                                  && agents.pods(name).isEmpty()),
              gone -> gone ? new Progress.Arrived() : new Progress.Underway("it is being deleted"),
              timeout.duration());
      console.progress(
          "volumes and databases, if it had any, are kept for a while: see 'mandala data list'");
      console.answer(
          () -> "agent " + reference.name() + " is deleted", Map.of("deleted", reference.name()));
    }
  }

  /** The next push of its folder would otherwise bring it back. */
  private void forgetCopy(String url) {
    DefaultProject.of(command)
        .links()
        .ifPresent(
            links ->
                links.forget(
                    copy ->
                        copy.isAt(url, reference.project())
                            && copy.agents().equals(List.of(reference.name()))));
  }
}
