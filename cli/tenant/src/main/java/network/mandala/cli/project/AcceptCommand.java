package network.mandala.cli.project;

import java.util.Map;
import java.util.Objects;
import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Accepts an invitation. */
@Command(
    name = "accept",
    description =
        "Accepts an invitation. The project is then listed, and its name stands for it in your commands.",
    mixinStandardHelpOptions = true)
final class AcceptCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;

  @Parameters(paramLabel = "ID", description = "From 'mandala project invitations'.")
  private String id;

  @Override
  public void run() {
    try (var at = place.open()) {
      var operations = at.project(id).projects();
      operations.accept();
      var name = Objects.requireNonNullElse(operations.get().getSpec().displayName(), id);
      var console = output.console();
      if (at.api().listProjects().stream()
          .filter(other -> !other.getMetadata().getName().equals(id))
          .anyMatch(other -> name.equals(other.getSpec().displayName()))) {
        console.progress("another of your projects has the same name, so give each by its ID");
      }
      console.answer(() -> "you are a member of project " + id, Map.of("accepted", id));
    }
  }
}
