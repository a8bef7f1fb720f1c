package network.mandala.cli.agent;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import java.nio.file.Path;
import network.mandala.cli.console.OutputOption;
import network.mandala.manifest.Manifest;
import network.mandala.source.BuildPlan;
import network.mandala.source.Setting;
import network.mandala.source.application.ApplicationPlan;
import network.mandala.source.application.Deployed;
import network.mandala.tenant.api.request.AccessChoice;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.service.data.AccessFields;
import network.mandala.tenant.service.folder.AgentName;
import network.mandala.tenant.service.folder.PushSource;
import network.mandala.tenant.service.folder.SourceFolder;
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
  @Mixin private ApplicationOptions application;
  @Mixin private AccessOptions access;

  @Parameters(paramLabel = "DIR", description = "The folder with the source.")
  private Path folder;

  @Override
  public void run() {
    var choice = program.choice();
    try (var source = PushSource.of(SourceFolder.of(folder), choice)) {
      if (source.folder().manifest().isEmpty()) {
        showApplication(source.folder(), choice);
        return;
      }
      var plan =
          source
              .folder()
              .manifest()
              .filter(manifest -> manifest.services().size() == 1)
              .map(manifest -> source.folder().plan(choice, manifest.services().getFirst()))
              .orElseGet(() -> source.folder().plan(choice));
      var services = source.folder().manifest().orElseThrow().services();
      var who =
          services.size() == 1
              ? accessOver(AccessFields.read(services.getFirst().fields()))
              : accessOver(AccessChoice.NONE);
      output.console().answer(() -> PlanReport.of(plan) + text(who), new View(plan, null, who));
    }
  }

  /** Null if nothing is said. */
  private AccessChoice accessOver(AccessChoice manifest) {
    var choice = access.choice().over(manifest);
    return choice.equals(AccessChoice.NONE) ? null : choice;
  }

  private static String text(AccessChoice who) {
    return who == null ? "" : "\n\n" + String.join("\n", AccessText.lines(who));
  }

  /** The JSON is the main program's build plan, with the rest beside its fields. */
  private void showApplication(SourceFolder source, ProgramChoice choice) {
    var name = AgentName.ofFolder(folder).orElse(Manifest.AGENT);
    var plan =
        source.plan(
            name,
            choice,
            PushFlags.NONE.with(application.choice(false)).after(Deployed.NOTHING, false));
    var shown =
        new ApplicationPlan(
            plan.services(),
            plan.missing(),
            plan.notes().stream().map(note -> Setting.fill(note, Setting::option)).toList(),
            plan.mainService());
    var who = accessOver(AccessChoice.NONE);
    output
        .console()
        .answer(
            () -> PlanReport.of(shown) + text(who),
            new View(
                plan.services().stream()
                    .filter(service -> service.name().equals(name))
                    .findFirst()
                    .orElseThrow()
                    .build(),
                shown,
                who));
  }

  @JsonInclude(JsonInclude.Include.NON_NULL)
  private record View(
      @JsonUnwrapped BuildPlan main, ApplicationPlan application, AccessChoice access) {}
}
