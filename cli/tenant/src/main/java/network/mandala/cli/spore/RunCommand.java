package network.mandala.cli.spore;

import java.nio.file.Path;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.quote.EstimateNotice;
import network.mandala.tenant.api.request.RequestedSpore;
import network.mandala.terminal.OutputOption;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs a published bundle, and says where it answers. */
@Command(
    name = "run",
    description =
        "Runs a spore and waits until it answers at its path. A running version keeps "
            + "serving until the new one is healthy and warmed up.")
final class RunCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption target;
  @Mixin private SporeReference reference;
  @Mixin private Rollout rollout;
  @Mixin private FileOptions files;

  @Option(
      names = "--telemetry",
      description = "Sets the OTEL_ variables for the provider's OpenTelemetry collector.")
  private boolean telemetry;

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

  @Option(
      names = {"--instances", "-instances"},
      paramLabel = "COUNT",
      defaultValue = "2",
      description = "Minimum number of instances (default ${DEFAULT-VALUE}).")
  private int instances;

  @Option(
      names = {"--nodes", "-nodes"},
      paramLabel = "COUNT",
      description =
          "Minimum number of nodes to spread over. The maximum number of instances is "
              + "this times --instances (default: no spreading, and 3 times).")
  private Integer nodes;

  @Option(
      names = {"--port", "-port"},
      paramLabel = "PORT",
      defaultValue = "0",
      description = "Value of the variable PORT; 0 chooses automatically (default 0).")
  private int port;

  @Option(
      names = "--cpu-milli",
      paramLabel = "COUNT",
      defaultValue = "1000",
      description = "CPU limit per instance, in millicores (default ${DEFAULT-VALUE}).")
  private int cpuMilli;

  @Option(
      names = "--memory-mb",
      paramLabel = "COUNT",
      defaultValue = "512",
      description = "MiB that each instance may use (default ${DEFAULT-VALUE}).")
  private int memoryMb;

  @Option(
      names = {"--warmup", "-warmup"},
      paramLabel = "DURATION",
      defaultValue = "2s",
      description =
          "How long a healthy new bundle runs before requests go to it (default ${DEFAULT-VALUE}).")
  private String warmup;

  @Option(
      names = {"--edge", "-edge"},
      paramLabel = "ADDRESS",
      description = "Ignored; accepted for compatibility with the Mycelium mesh.")
  private String edge;

  @Override
  public void run() {
    var console = output.console();
    var requested =
        new RequestedSpore(
            digest,
            instances,
            nodes,
            port,
            cpuMilli,
            memoryMb,
            warmup,
            rollout.allowOlder(),
            files.load(),
            telemetry);
    if (edge != null) {
      console.progress("-edge is not used: the installation has one edge for all spores");
    }
    try (var at = target.open()) {
      var project = reference.project(at);
      var spores = project.spores();
      new RegistryRepository(project, console).publish(repository, digest);
      new SporeCostNotice(project, console).beforeRun(reference.name(), requested);
      var spore =
          new SporeWaiter(spores, console)
              .await(spores.run(reference.name(), requested), rollout.timeoutOrNull());
      if (rollout.timeoutOrNull() != null) {
        new EstimateNotice(console).report(reference.name(), spore.getStatus().estimate());
      }
      console.answer(() -> SporeText.where(spore), spore);
    }
  }
}
