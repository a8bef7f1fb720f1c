package network.mandala.cli.agent;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.FolderLinks;
import network.mandala.cli.connection.TargetOption;
import network.mandala.http.Json;
import network.mandala.tenant.api.ProjectApi;
import network.mandala.tenant.api.view.Inspection;
import network.mandala.tenant.service.progress.AgentProblems;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Shows how an Agent is. */
@Command(
    name = "status",
    description =
        "Shows the status of an agent, and how to fix a problem. In a folder with several providers,"
            + " it shows each copy, and exits with 1 if one is silent or missing.")
final class StatusCommand implements Runnable {
  @Mixin private OutputOption output;

  @Mixin private TargetOption place;

  @Mixin private AgentReference reference;

  @Spec private CommandSpec command;

  @Override
  public void run() {
    var console = output.console();
    var copies = copies();
    if (!copies.isEmpty()) {
      new CopyStatus(console, CopyStatus.PATIENCE).show(copies, copy -> load(copy, console));
      return;
    }
    try (var at = place.open()) {
      var status = load(at.project(reference.project()), console);
      console.answer(status.text(), status.json());
    }
  }

  /** Those of this folder, unless the person chooses a project or a target. */
  private List<FolderLinks.Copy> copies() {
    if (place.isChosen() || DefaultProject.isChosen(command)) {
      return List.of();
    }
    return DefaultProject.of(command).here().stream()
        .flatMap(link -> link.followed().stream())
        .filter(copy -> copy.agents().contains(reference.name()))
        .toList();
  }

  private CopyStatus.Answer load(FolderLinks.Copy copy, Console console) {
    try (var at = place.openKnown(copy.url())) {
      var status = load(at.project(copy.project()), console.labeled(copy.provider()));
      var text = status.text().get();
      return new CopyStatus.Answer(() -> text, status.json());
    }
  }

  private CopyStatus.Answer load(ProjectApi project, Console console) {
    var agents = project.agents();
    var agent = agents.get(reference.name());
    var inspection = new ProgramReport(project, console).load(reference.name());
    ObjectNode json = Json.PLAIN.valueToTree(agent);
    if (!inspection.equals(Inspection.NOTHING)) {
      json.set("inspection", Json.PLAIN.valueToTree(inspection));
    }
    var problems = AgentProblems.of(agent);
    if (!problems.isEmpty()) {
      json.set("problems", Json.PLAIN.valueToTree(problems));
    }
    return new CopyStatus.Answer(
        () ->
            AgentText.status(agent)
                + AgentText.pods(agents.pods(reference.name()))
                + ProgramReport.text(inspection)
                + RemedyText.of(agent, project.name()),
        json);
  }
}
