package network.mandala.admin.install;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.admin.preflight.ChartValues;
import network.mandala.cli.connection.ClusterOption;
import network.mandala.cluster.Cluster;
import network.mandala.cluster.ClusterException;
import network.mandala.terminal.Console;
import network.mandala.terminal.Failure;
import network.mandala.terminal.OutputOption;
import network.mandala.terminal.file.Checkout;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * Starts the local cluster where no other is named, installs Mandala in it, and runs the first
 * agent and the first model.
 */
@Command(
    name = "up",
    description =
        "Starts a local cluster and installs Mandala with a sample agent and model. On "
            + "a cluster that you name, it only installs Mandala.")
public final class UpCommand implements Runnable {
  private static final int MOST_NODES = 9;

  @Mixin private OutputOption output;

  @Mixin private ClusterOption cluster;

  @Option(
      names = {"-f", "--values"},
      paramLabel = "FILE",
      description = "Chart values, in place of those of an earlier run; may be repeated.")
  private List<Path> valueFiles = List.of();

  @Option(
      names = "--set",
      paramLabel = "KEY=VALUE",
      description = "One chart value, such as network.enabled=true; may be repeated.")
  private List<String> assignments = List.of();

  @Option(
      names = "--nodes",
      paramLabel = "COUNT",
      description = "Add nodes to the local cluster until it has this many, at most 9.")
  private Integer nodes;

  @Option(names = "--no-demo", description = "Skip the sample agent and model.")
  private boolean withoutDemo;

  @Option(
      names = BackgroundInstall.OPTION,
      hidden = true,
      description = "Install the remaining components; up does this in the background.")
  private boolean completes;

  @Override
  public void run() {
    var checkout = Checkout.find();
    requireFiles(valueFiles);
    if (nodes != null && (nodes < 1 || nodes > MOST_NODES)) {
      throw new Failure("--nodes is %d: give a number from 1 to %d".formatted(nodes, MOST_NODES));
    }
    try (var values = new ReleaseValues()) {
      valueFiles.forEach(values::add);
      if (!assignments.isEmpty()) {
        values.add("set.yaml", ChartValues.parse(assignments).asMap());
      }
      up(checkout, values.files());
    }
  }

  private void up(Checkout checkout, List<Path> values) {
    var console = output.console();
    var installation = new Installation(checkout, console);
    var cluster = installation.cluster(this.cluster.select(checkout));
    if (!completes && cluster.facts().importsImages() && installation.isInstalled(cluster)) {
      console.progress("if an earlier 'up' had values, give them again, or they may be dropped");
    }
    if (completes) {
      console.progress(BackgroundInstall.Stage.CONSOLE.line());
      var images = installation.buildImages(InstallScope.CONSOLE, values);
      installation.prepareProcesses(values);
      installation.installPart(cluster, InstallScope.CONSOLE, images, values);
      ConsoleRoutes.await(cluster.facts(), consoleUrl(cluster, values), console);
      console.progress(BackgroundInstall.Stage.MODELS.line());
      installation.installProcesses(cluster, values);
      new Demo(checkout, console).serveModel(cluster);
      console.progress(BackgroundInstall.Stage.AUTOSCALING.line());
      installation.finish(cluster);
    } else if (withoutDemo || !cluster.facts().ownNetwork()) {
      installation.install(cluster, values);
      addNodes(console, cluster);
      tellNextStep(console, cluster, consoleUrl(cluster, values));
    } else {
      var result = installWithDemo(checkout, console, installation, cluster, values);
      addNodes(console, cluster);
      tellReady(console, cluster, result, consoleUrl(cluster, values));
    }
  }

  /** After the installation, so that the ledger's and the registry's volumes are on the first. */
  private void addNodes(Console console, Cluster cluster) {
    if (nodes == null) {
      return;
    }
    try {
      cluster.growTo(nodes, console::progressOfScript);
    } catch (ClusterException e) {
      throw new Failure(e.getMessage(), e);
    }
  }

  /** What runs at the end. */
  private record Result(String url, BackgroundInstall completion) {}

  private Result installWithDemo(
      Checkout checkout,
      Console console,
      Installation installation,
      Cluster cluster,
      List<Path> values) {
    var demo = new Demo(checkout, console);
    var completion = new BackgroundInstall(checkout);
    if (installation.isInstalled(cluster)) {
      if (!completion.covers(values)) {
        installation.install(cluster, values);
        demo.serveModel(cluster);
      }
      return new Result(demo.runAgent(cluster), completion);
    }
    var images = installation.buildImages(InstallScope.FIRST_AGENT, values);
    installation.installPart(cluster, InstallScope.FIRST_AGENT, images, values);
    completion.start(valueOptions());
    return new Result(demo.runAgent(cluster), completion);
  }

  private List<String> valueOptions() {
    return Stream.concat(
            valueFiles.stream().map(file -> "--values=" + file.toAbsolutePath()),
            assignments.stream().map(assignment -> "--set=" + assignment))
        .toList();
  }

  /** Empty also on a cluster whose addresses only the chart knows. */
  private static String consoleUrl(Cluster cluster, List<Path> values) {
    var facts = cluster.facts();
    return facts.domain().isEmpty() || facts.ingressScheme().isEmpty()
        ? ""
        : ConsoleValues.url(
                ChartValues.load(values),
                facts.ingressScheme(),
                facts.domain(),
                facts.ingressPort())
            .orElse("");
  }

  private static String consoleLine(Cluster cluster, String url) {
    if (url.isEmpty()) {
      return "";
    }
    try (var client = Installation.client(cluster)) {
      return "Console:           %s%n"
          .formatted(ConsoleValues.describe(url, cluster.facts().domain(), client, "./mandala"));
    }
  }

  private static void tellNextStep(Console console, Cluster cluster, String web) {
    console.answer(
        () ->
            consoleLine(cluster, web)
                + "Mandala is installed. Next: mandala project create NAME; mandala agent push DIR"
                + " --project NAME --name AGENT",
        Map.of("kubeconfig", cluster.kubeconfig().toString(), "console", web));
  }

  private static void tellReady(Console console, Cluster cluster, Result result, String web) {
    boolean isComplete = !result.completion().isRunning();
    var facts = new LinkedHashMap<String, Object>();
    facts.put("url", result.url());
    if (cluster.facts().bridgePort() != 0) {
      facts.put("bridge", HelmRelease.bridgeUrl(cluster.facts()));
    }
    facts.put("console", web);
    facts.put("model", Demo.MODEL);
    facts.put("kubeconfig", cluster.kubeconfig().toString());
    facts.put("complete", isComplete);
    var rest =
        isComplete
            ? "Ask a model:       ./mandala infer --model %s \"hello\"".formatted(Demo.MODEL)
            : "Still being made:  " + result.completion().stage().left() + "; see ./mandala status";
    console.answer(
        () ->
            consoleLine(cluster, web)
                + String.join(
                    System.lineSeparator(),
                    "Run your own:      ./mandala agent push FOLDER --name NAME --project "
                        + Demo.PROJECT,
                    "Run an AI agent:   ./mandala demo",
                    rest,
                    "READY " + result.url()),
        facts);
  }

  /** Helm would say so after minutes. */
  private static void requireFiles(List<Path> values) {
    for (Path file : values) {
      if (!Files.isReadable(file)) {
        throw new Failure("there is no file " + file + ": check --values");
      }
    }
  }
}
