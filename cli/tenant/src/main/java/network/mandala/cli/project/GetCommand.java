package network.mandala.cli.project;

import network.mandala.cli.connection.TargetOption;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows one Project. */
@Command(name = "get", description = "Shows a project.")
final class GetCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;

  @Mixin private ProjectParameter reference;

  @Override
  public void run() {
    var name = reference.name();
    var console = output.console();
    try (var at = place.open()) {
      var project = at.project(name).projects().get();
      console.answer(() -> ProjectText.of(project), project);
    }
  }
}
