package network.mandala.cli.spore;

import java.util.List;
import java.util.stream.Collectors;
import network.mandala.cli.connection.Target;
import network.mandala.crds.project.Project;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** The option {@code --project} of the commands about spores, which may be left out. */
final class SporeProject {

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      defaultValue = "${env:MANDALA_PROJECT}",
      description = "Name of the project (default: $MANDALA_PROJECT, or the only project).")
  private String project;

  String name(Target at) {
    if (project != null && !project.isEmpty()) {
      return project;
    }
    var projects =
        at.api().listProjects().stream()
            .map(found -> found.getMetadata().getName())
            .filter(name -> !name.equals(Project.CANARY))
            .toList();
    return only(projects);
  }

  static String only(List<String> projects) {
    return switch (projects.size()) {
      case 0 -> throw new Failure("there is no project: make one: mandala project create NAME");
      case 1 -> projects.getFirst();
      default ->
          throw new Failure(
              "name the project with --project, or set MANDALA_PROJECT; there are: "
                  + projects.stream().limit(20).collect(Collectors.joining(", ")));
    };
  }
}
