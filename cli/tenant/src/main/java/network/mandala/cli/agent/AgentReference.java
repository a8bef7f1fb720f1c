package network.mandala.cli.agent;

import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.project.ProjectOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Which Agent a command is about: its name and its project. */
final class AgentReference {
  @Parameters(
      index = "0",
      paramLabel = "NAME",
      descriptionKey = DefaultProject.AGENT,
      description =
          "Name of the agent (default, except to delete: the one that this folder was pushed as).")
  private String name;

  @Mixin private ProjectOption project;

  String name() {
    return name;
  }

  String project() {
    return project.name();
  }
}
