package network.mandala.cli.agent;

import java.nio.file.Path;
import network.mandala.cli.console.OutputOption;
import network.mandala.tenant.api.request.ProgramChoice;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Shows how a folder would be built and started, without sending anything. */
@Command(
    name = "plan",
    description =
        "Shows how a folder of source would be built and started, and which file says "
            + "so. Nothing is uploaded or run.",
    mixinStandardHelpOptions = true)
final class PlanCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private ProgramOptions program;

  @Parameters(paramLabel = "DIR", description = "The folder with the source.")
  private Path folder;

  @Override
  public void run() {
    var choice = program.choice();
    try (var source = PushSource.of(SourceFolder.of(folder), choice)) {
      var ofManifest =
          source
              .folder()
              .manifest()
              .filter(manifest -> manifest.services().size() == 1)
              .map(manifest -> ProgramChoice.of(manifest.services().getFirst()));
      var plan = source.folder().plan(choice, ofManifest.orElse(ProgramChoice.NONE));
      output.console().answer(() -> PlanReport.of(plan), plan);
    }
  }
}
