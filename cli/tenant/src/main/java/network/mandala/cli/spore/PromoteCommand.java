package network.mandala.cli.spore;

import java.nio.file.Path;
import network.mandala.cli.connection.TargetOption;
import network.mandala.tenant.api.request.RequestedSpore;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Lets another bundle take over, and leaves everything else of the Spore as it is. */
@Command(
    name = "promote",
    description =
        "Switches a spore to another bundle once that is healthy and warmed up. Plan "
            + "and budget are kept.")
final class PromoteCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeReference reference;
  @Mixin private Rollout rollout;

  @Option(
      names = {"--digest", "-digest"},
      required = true,
      paramLabel = "SHA256",
      description = "Digest of the bundle.")
  private String digest;

  @Option(
      names = {"--repo", "-repo"},
      paramLabel = "DIR",
      defaultValue = "./repo",
      description =
          "Local repository; a bundle found there is published to the project first "
              + "(default ${DEFAULT-VALUE}).")
  private Path repository;

  @Override
  public void run() {
    var console = output.console();
    RequestedSpore.requireDigest(digest);
    try (var at = target.open()) {
      var project = reference.project(at);
      var spores = project.spores();
      spores.get(reference.name());
      new RegistryRepository(project, console).publish(repository, digest);
      new SporeCostNotice(project, console).beforeSwitch(reference.name());
      var spore =
          new SporeWaiter(spores, console)
              .await(
                  spores.promote(reference.name(), digest, rollout.allowOlder()),
                  rollout.timeoutOrNull());
      console.answer(() -> SporeText.where(spore), spore);
    }
  }
}
