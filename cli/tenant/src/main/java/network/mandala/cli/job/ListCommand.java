package network.mandala.cli.job;

import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ListOption;
import network.mandala.cli.console.Table;
import network.mandala.cli.project.ProjectOption;
import network.mandala.crds.job.InferenceJob;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Shows the jobs of a project. */
@Command(
    name = "list",
    aliases = "ls",
    description = "Lists the jobs of a project with their queue positions, the newest last.")
final class ListCommand implements Runnable {
  @Mixin private ListOption output;
  @Mixin private TargetOption target;
  @Mixin private ProjectOption project;

  @Override
  public void run() {

    try (var at = target.open()) {
      var jobs = at.list(project.name(), InferenceJob.class, one -> one.jobs().list());
      output.answer(
          jobs,
          JobText::table,
          Table.Column.of(
              "FINISHED",
              jobs,
              job -> job.getStatus() == null ? null : job.getStatus().completedAt()));
    }
  }
}
