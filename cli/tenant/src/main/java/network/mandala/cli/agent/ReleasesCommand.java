package network.mandala.cli.agent;

import java.util.List;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.project.ActorNames;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Shows what an Agent has run. */
@Command(
    name = "releases",
    description = "Shows the releases of an agent, the newest first, and which one serves.")
final class ReleasesCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private AgentReference reference;

  @Option(names = "--changes", description = "Show what each release changed instead.")
  private boolean changes;

  @Override
  public void run() {
    var console = output.console();
    try (var at = place.open()) {
      if (changes) {
        var releases = at.project(reference.project()).history().releases(reference.name());
        console.answer(
            () -> ReleaseText.changes(releases, ActorNames.load(at, reference.project())),
            releases);
        return;
      }
      var agent = at.project(reference.project()).agents().get(reference.name());
      console.answer(
          () -> ReleaseText.table(agent, ActorNames.load(at, reference.project())),
          agent.getStatus() == null ? List.of() : agent.getStatus().releases());
    }
  }
}
