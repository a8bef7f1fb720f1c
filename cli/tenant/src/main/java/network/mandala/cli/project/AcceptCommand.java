package network.mandala.cli.project;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import network.mandala.cli.connection.TargetOption;
import network.mandala.crds.project.Project;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Accepts an invitation. */
@Command(
    name = "accept",
    description =
        "Accepts an invitation. The project is then listed, and its name stands for it in your commands.")
final class AcceptCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;

  @Parameters(paramLabel = "ID", description = "From 'mandala project invitations'.")
  private String id;

  @Override
  public void run() {
    try (var at = place.open()) {
      at.project(id).projects().accept();
      var console = output.console();
      warnOfSharedName(at.api().listProjects(), id, console);
      console.answer(() -> "you are a member of project " + id, Map.of("accepted", id));
    }
  }

  static void warnOfSharedName(List<Project> projects, String id, Console console) {
    if (sharesItsName(projects, id)) {
      console.progress(
          "another of your projects has the same name: give each by its ID, or leave this one");
    }
  }

  private static boolean sharesItsName(List<Project> projects, String id) {
    var names =
        projects.stream()
            .collect(
                Collectors.partitioningBy(
                    one -> one.getMetadata().getName().equals(id),
                    Collectors.mapping(one -> one.getSpec().displayName(), Collectors.toSet())));
    return names.get(false).contains(id)
        || !Collections.disjoint(names.get(true), names.get(false));
  }
}
