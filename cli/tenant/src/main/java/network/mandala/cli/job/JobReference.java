package network.mandala.cli.job;

import network.mandala.cli.project.ProjectOption;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Which InferenceJob a command is about. */
final class JobReference {
  @Mixin private ProjectOption project;

  @Parameters(paramLabel = "JOB", description = "Name of the job.")
  private String name;

  String project() {
    return project.name();
  }

  String name() {
    return name;
  }
}
