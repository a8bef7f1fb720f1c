package network.mandala.cli.agent;

import network.mandala.cli.connection.ProjectNames;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.ListOption;
import network.mandala.cli.console.Table;
import network.mandala.crds.agent.Agent;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows Agents. */
@Command(name = "list", aliases = "ls", description = "Lists the agents of one project or of all.")
final class ListCommand implements Runnable {
  @Mixin private ListOption output;
  @Mixin private TargetOption place;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description = "Only this project.")
  private String project;

  @Override
  public void run() {

    try (var at = place.open()) {
      var agents = at.list(project, Agent.class, one -> one.agents().list());
      output.answer(
          agents,
          (rows, extra) ->
              AgentText.table(
                  rows, rows.isEmpty() ? ProjectNames.NONE : ProjectNames.load(at), extra),
          Table.Column.of(
              "RELEASE",
              agents,
              agent -> agent.getStatus() == null ? null : agent.getStatus().release()),
          Table.Column.of(
              "IMAGE",
              agents,
              agent -> agent.getStatus() == null ? null : agent.getStatus().image()));
    }
  }
}
