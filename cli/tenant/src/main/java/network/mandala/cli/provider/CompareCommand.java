package network.mandala.cli.provider;

import java.nio.file.Path;
import network.mandala.cli.network.NetworkOption;
import network.mandala.cli.quote.AgentsToPrice;
import network.mandala.cli.remote.KnownProviders;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.ConfigFolder;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Prices agents, or an inference job, at every provider. */
@Command(
    name = "compare",
    description =
        "Estimates the hourly cost of agents, or the cost of an inference job, at each provider, the"
            + " cheapest first. Exit code 1 if none can take them.")
final class CompareCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private NetworkOption network;

  @Option(
      names = {"-f", "--file"},
      required = true,
      paramLabel = "PATH",
      description =
          "A file with Agents or with one InferenceJob (YAML or JSON), - for Agents on the standard input, or an agent-manifest.json or its folder.")
  private Path path;

  @Override
  public void run() {
    JobToPrice.find(path).ifPresentOrElse(this::compareJob, this::compareAgents);
  }

  private void compareJob(JobToPrice job) {
    var console = output.console();
    var pins = new KnownProviders(ConfigFolder.ofThisPerson()).pins();
    var comparison = JobComparison.of(job, network.providers(console), pins);
    console.answer(comparison::text, comparison.rows());
    if (!comparison.hasProvider()) {
      throw new Failure(
          "no provider on this network serves the model %s: see 'mandala providers list'"
              .formatted(job.model()));
    }
  }

  private void compareAgents() {
    var console = output.console();
    var agents = AgentsToPrice.read(path, System.in);
    var pins = new KnownProviders(ConfigFolder.ofThisPerson()).pins();
    var comparison = Comparison.of(agents, network.providers(console), pins);
    console.answer(comparison::text, comparison.rows());
    if (!comparison.hasHost()) {
      throw new Failure(
          "no provider on this network can host it: ask for less, or join another network with --bootstrap");
    }
  }
}
