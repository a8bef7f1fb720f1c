package network.mandala.cli.agent;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.Console;
import network.mandala.cli.console.OutputOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.network.NetworkOption;
import network.mandala.crds.agent.Agent;
import network.mandala.kubernetes.agent.DataGuard;
import network.mandala.manifest.Manifest;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Pushes a folder of source, applies the Agent that runs it and follows it to its URL. */
@Command(
    name = "push",
    description =
        "Runs a source folder or an image as an agent, and prints its URL. Pushing the "
            + "same name again creates a new release. Options override agent-manifest.json.",
    mixinStandardHelpOptions = true)
final class PushCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private NetworkOption network;
  @Mixin private TimeoutOption timeout = new TimeoutOption("10m");
  @Mixin private ProgramOptions program;
  @Mixin private ModelsOptions models;
  @Mixin private RunOptions run;
  @Mixin private ImageOptions image;
  @Spec private CommandSpec command;
  @Mixin private SecretOptions secrets;

  @Parameters(paramLabel = "DIR", arity = "0..1", description = "The folder with the source.")
  private Path folder;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description = "Target project (default: the manifest's, else $MANDALA_PROJECT).")
  private String project;

  @Option(
      names = {"-n", "--name"},
      paramLabel = "NAME",
      description =
          "Agent name: at most 40 lowercase letters, digits and dashes (default: the "
              + "manifest's name, or the folder's). If the manifest has several services, only "
              + "this one is pushed.")
  private String name;

  @Option(
      names = {"-e", "--env"},
      paramLabel = "KEY=VALUE",
      description = "Environment variable; may be repeated. Variables of earlier pushes are kept.")
  private Map<String, String> environment = Map.of();

  @Option(
      names = "--env-file",
      paramLabel = "FILE",
      description =
          "Read variables from a dotenv file; --env takes precedence. The file is not uploaded.")
  private List<Path> environmentFiles = List.of();

  @Option(
      names = "--unset",
      paramLabel = "KEY",
      description = "Remove a variable or secret of an earlier push; may be repeated.")
  private Set<String> unset = Set.of();

  @Option(
      names = "--wait",
      negatable = true,
      defaultValue = "true",
      fallbackValue = "true",
      description = "Wait until it answers (default).")
  private boolean wait;

  @Option(
      names = "--delete-data",
      description =
          "Remove the volume and databases that the source no longer declares. Without it, such a push is refused.")
  private boolean deleteData;

  @Override
  public void run() {
    var console = output.console();
    if (image.isGiven() == (folder != null)) {
      throw new ParameterException(
          command.commandLine(), "Name either a folder (DIR) or an --image");
    }
    if (network.isGiven() && place.providers().isEmpty()) {
      throw new ParameterException(
          command.commandLine(), "--bootstrap and --no-mdns need --provider NAME");
    }
    if (folder == null) {
      var flags = flags();
      var chosen = ImageOptions.requireProject(project(null));
      deploy(
          chosen,
          (at, progress) -> pushImage(AgentBackend.at(at, progress), chosen, flags, progress),
          console);
      return;
    }
    var given =
        SourceFolder.of(folder)
            .without(Stream.concat(environmentFiles.stream(), secrets.files().stream()).toList());
    try (var source = PushSource.of(given, program.choice())) {
      var request = request(source.folder(), flags(), console);
      deploy(
          request.plan().project(),
          (at, progress) -> AgentBackend.at(at, progress).push(request),
          console);
    }
  }

  private PushRequest request(SourceFolder source, PushFlags flags, Console console) {
    var manifest = source.manifest().orElse(null);
    if (!source.impliedManifest().isEmpty()) {
      console.progress(
          "its type is %s: it gets a volume and, without --no-models, the installation's models"
              .formatted(manifest.services().getFirst().fields().get("type")));
    }
    var named = manifest == null && name == null ? AgentName.ofFolder(folder).orElse(null) : name;
    var plan = PushPlan.of(manifest, project(manifest), named, flags);
    SecretWarning.warning(flags.environment()).ifPresent(console::progress);
    plan.notes().forEach(note -> console.progress(Manifest.FILE + ": " + note));
    return new PushRequest(
        source,
        manifest,
        plan,
        flags,
        wait ? timeout.duration() : null,
        deleteData ? DataGuard.Intent.DELETE : DataGuard.Intent.KEEP);
  }

  private List<Agent> pushImage(
      AgentBackend backend, String chosen, PushFlags flags, Console console) {
    try (var source = image.source(backend, chosen, name, flags.program(), console)) {
      return backend.push(request(source.folder(), flags, console));
    }
  }

  /** Runs the push at each provider that is named, or else at the usual target. */
  private void deploy(
      String chosen, BiFunction<Target, Console, List<Agent>> push, Console console) {
    var providers = place.providers();
    if (!providers.isEmpty()) {
      new ProviderPush(
              network.providers(console), place.providerLogin(), timeout.duration(), console)
          .run(
              providers, chosen, push, (agent, provider) -> text(agent, " --provider " + provider));
      return;
    }
    try (var at = place.open()) {
      var pushed = push.apply(at, console);
      if (wait) {
        pushed.forEach(agent -> AgentProgress.volumeNote(agent).ifPresent(console::progress));
      }
      console.answer(
          () -> pushed.stream().map(agent -> text(agent, "")).collect(Collectors.joining("\n")),
          pushed.size() == 1 ? pushed.getFirst() : pushed);
    }
  }

  /** A project that the manifest names takes precedence over the default. */
  private String project(Manifest manifest) {
    boolean named = project != null || (manifest != null && !PushPlan.projects(manifest).isEmpty());
    return named ? project : DefaultProject.find(command).orElse(null);
  }

  private PushFlags flags() {
    var variables = new TreeMap<String, String>();
    environmentFiles.forEach(file -> variables.putAll(EnvironmentFile.read(file)));
    variables.putAll(environment);
    return new PushFlags(
        program.choice(),
        variables,
        secrets.read(variables.keySet()),
        unset,
        models.choice(),
        run.choice());
  }

  private String text(Agent agent, String targetOptions) {
    return wait
        ? AgentText.urls(agent)
        : "agent %s is applied; follow it: mandala agent status %s --project %s%s"
            .formatted(
                agent.getMetadata().getName(),
                agent.getMetadata().getName(),
                Agents.project(agent),
                targetOptions);
  }
}
