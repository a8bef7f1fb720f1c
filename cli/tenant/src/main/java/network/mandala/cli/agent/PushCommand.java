package network.mandala.cli.agent;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.FolderLinks;
import network.mandala.cli.connection.Target;
import network.mandala.cli.connection.TargetOption;
import network.mandala.cli.console.TimeoutOption;
import network.mandala.cli.network.NetworkOption;
import network.mandala.crds.agent.Agent;
import network.mandala.manifest.Manifest;
import network.mandala.tenant.api.request.PushFlags;
import network.mandala.tenant.service.folder.PushPlan;
import network.mandala.tenant.service.folder.PushRequest;
import network.mandala.tenant.service.folder.PushSource;
import network.mandala.tenant.service.folder.SourceFolder;
import network.mandala.tenant.service.progress.AgentProgress;
import network.mandala.terminal.Console;
import network.mandala.terminal.OutputOption;
import network.mandala.text.ShellWords;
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
        "Runs a source folder, a Git repository or an image as an agent, and prints its URL. Pushing the "
            + "same name again creates a new release. Options override agent-manifest.json."
            + " Unless you choose a project or a target, it goes to all deployments of the manifest, or to all of the folder's providers.")
final class PushCommand implements Runnable {
  @Mixin private OutputOption output;
  @Mixin private TargetOption place;
  @Mixin private NetworkOption network;
  @Mixin private TimeoutOption timeout = new TimeoutOption("10m");
  @Mixin private ProgramOptions program;
  @Mixin private ModelsOptions models;
  @Mixin private RunOptions run;
  @Mixin private AccessOptions access;
  @Mixin private EgressOptions egress;
  @Mixin private ImageOptions image;
  @Mixin private ApplicationOptions application;
  @Mixin private GitOptions git;
  @Spec private CommandSpec command;
  @Mixin private SecretOptions secrets;

  @Parameters(
      paramLabel = "DIR",
      arity = "0..1",
      description =
          "The folder with the source, or the URL of a Git repository to follow (default: this folder, if it was pushed before).")
  private String location;

  private Path folder;

  @Option(
      names = {"-p", "--project"},
      paramLabel = "PROJECT",
      description =
          "Target project (default: the manifest's, else $MANDALA_PROJECT, else that of the folder's last push).")
  private String project;

  @Option(
      names = {"-n", "--name"},
      paramLabel = "NAME",
      description =
          "Agent name: at most 40 lowercase letters, digits and dashes (default: the "
              + "manifest's name, or the folder's). If the manifest has several services, only "
              + "this one is pushed.")
  private String name;

  @Mixin private VariableOptions environment;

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
          "Remove the volume and databases that the source does not declare, even those of earlier options, and let it hide a folder's files. Without it, such a push is refused.")
  private boolean deleteData;

  @Override
  public void run() {
    var console = output.console();
    var repository = git.choice(location);
    if (repository.isEmpty()) {
      folder = location == null ? null : Path.of(location);
      recallFolder();
    }
    if (image.isGiven() == (folder != null || repository.isPresent())) {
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
          (at, provider, progress) ->
              repository
                  .map(
                      url ->
                          new AgentPush(at, progress)
                              .follow(
                                  chosen,
                                  name == null ? GitOptions.agentName(url) : name,
                                  url,
                                  flags,
                                  wait ? timeout.duration() : null))
                  .orElseGet(() -> pushImage(at, chosen, flags, progress)),
          console);
      return;
    }
    var given =
        SourceFolder.of(folder)
            .without(
                Stream.concat(environment.files().stream(), secrets.files().stream()).toList());
    try (var source = PushSource.of(given, program.choice())) {
      pushFolder(source.folder(), console);
    }
  }

  private void pushFolder(SourceFolder source, Console console) {
    var manifest = source.manifest().orElse(null);
    var before = link();
    boolean isChosen = place.isChosen() || DefaultProject.isChosen(command);
    if (Copies.areIn(manifest, before)) {
      if (!isChosen) {
        project = PushPlan.projects(manifest).getFirst();
      } else if (before.followed().isEmpty()) {
        console.progress(
            "an option or the environment chooses a project or a target, so this push does not follow all deployments of the manifest");
      }
    }
    var request = request(source, flags(), console);
    var all = isChosen ? Optional.<FolderLinks.Link>empty() : Copies.all(request, before);
    var addressed = new ArrayList<FolderLinks.Copy>();
    try {
      if (all.isPresent()) {
        // The folder also remembers a copy whose push fails, so that 'agent status' misses none.
        remember(all.get());
        addressed.addAll(all.get().copies());
        pushToAll(request, addressed, console);
      } else {
        deploy(
            request.plan().project(),
            (at, provider, progress) -> {
              var copy = Copies.one(request, before, provider, at.url());
              addressed.add(copy);
              return pushToOne(request, copy, at, progress);
            },
            console);
      }
    } finally {
      Copies.leftOut(before, addressed, link()).ifPresent(console::progress);
    }
  }

  private List<Agent> pushToOne(
      PushRequest request, FolderLinks.Copy copy, Target at, Console console) {
    var urls = Copies.urls(request.manifest(), copy.project());
    if (!place.isChosen() && !urls.isEmpty() && !urls.contains(at.url())) {
      console.progress(
          "this push goes to %s. For the manifest's URL, add --remote %s"
              .formatted(at.url(), ShellWords.quote(urls.getFirst())));
    }
    boolean isAnnounced = !place.providers().isEmpty();
    return new AgentPush(at, console)
        .push(
            Copies.part(request, copy),
            () -> remember(Copies.after(link(), Copies.agent(request), copy, isAnnounced)));
  }

  private void pushToAll(PushRequest request, List<FolderLinks.Copy> copies, Console console) {
    var destinations = new ArrayList<ProviderPush.Destination>();
    for (var copy : copies) {
      var part = Copies.part(request, copy);
      if (!part.plan().agents().isEmpty()) {
        destinations.add(
            new ProviderPush.Destination(
                copy.provider(),
                progress -> {
                  try (var at = place.openKnown(copy.url())) {
                    progress.progress(
                        "pushing to project %s at %s".formatted(copy.project(), copy.url()));
                    var pushed = new AgentPush(at, progress).push(part, () -> {});
                    return advised(pushed, copy.project(), progress);
                  }
                },
                agent -> text(agent, copy.project(), " --remote " + ShellWords.quote(copy.url()))));
      }
    }
    new ProviderPush(console).run(destinations);
  }

  /** Only where nothing else names a project, so that a script means the same on every machine. */
  private void recallFolder() {
    var defaults = DefaultProject.of(command);
    var given = Objects.requireNonNullElse(folder, Path.of("."));
    var link = defaults.links().filter(_ -> !image.isGiven()).flatMap(links -> links.find(given));
    if (link.isEmpty()) {
      return;
    }
    boolean isNamed =
        project != null
            || defaults.ofEnvironment().isPresent()
            || SourceFolder.of(given)
                .manifest()
                .filter(manifest -> !PushPlan.projects(manifest).isEmpty())
                .isPresent();
    if (!isNamed) {
      project = link.get().project();
    }
    if (name == null && (!isNamed || folder == null)) {
      name = link.get().agent();
    }
    folder = given;
  }

  private FolderLinks.Link link() {
    return DefaultProject.of(command)
        .links()
        .flatMap(links -> links.find(folder))
        .orElse(FolderLinks.Link.NONE);
  }

  private void remember(FolderLinks.Link link) {
    DefaultProject.of(command).links().ifPresent(links -> links.remember(folder, link));
  }

  private PushRequest request(SourceFolder source, PushFlags flags, Console console) {
    var manifest = source.manifest().orElse(null);
    if (!source.impliedManifest().isEmpty()) {
      console.progress(
          "its type is %s: it gets a volume and, without --no-models, the installation's models"
              .formatted(manifest.services().getFirst().fields().get("type")));
    }
    return PushRequest.of(
        source, project(manifest), name, flags, wait ? timeout.duration() : null, deleteData);
  }

  private List<Agent> pushImage(Target at, String chosen, PushFlags flags, Console console) {
    try (var source =
        image.source(at, chosen, name, application.volumeOfImage(), flags.program(), console)) {
      return new AgentPush(at, console).push(request(source.folder(), flags, console), () -> {});
    }
  }

  /** The push at one target. The provider is empty unless {@code --provider} named it. */
  private interface Steps {
    List<Agent> run(Target at, String provider, Console progress);
  }

  /** Runs the push at each provider that is named, or else at the usual target. */
  private void deploy(String chosen, Steps steps, Console console) {
    var providers = place.providers();
    if (!providers.isEmpty()) {
      var announced = network.providers(console);
      var destinations = new ArrayList<ProviderPush.Destination>();
      for (var provider : providers) {
        destinations.add(
            new ProviderPush.Destination(
                provider,
                progress -> {
                  try (var at =
                      ProviderPush.open(provider, announced, place.providerLogin(), progress)) {
                    ProviderProject.prepare(at, chosen, timeout.duration(), progress);
                    return advised(steps.run(at, provider, progress), chosen, progress);
                  }
                },
                agent -> text(agent, chosen, " --provider " + provider)));
      }
      new ProviderPush(console).run(destinations);
      return;
    }
    try (var at = place.open()) {
      var pushed = advised(steps.run(at, "", console), chosen, console);
      if (wait) {
        pushed.forEach(agent -> AgentProgress.volumeNote(agent).ifPresent(console::progress));
      }
      console.answer(
          () ->
              pushed.stream()
                  .map(agent -> text(agent, chosen, ""))
                  .collect(Collectors.joining("\n")),
          pushed.size() == 1 ? pushed.getFirst() : pushed);
    }
  }

  private static List<Agent> advised(List<Agent> pushed, String chosen, Console console) {
    for (var agent : pushed) {
      var label = pushed.size() > 1 ? agent.getMetadata().getName() + ": " : "";
      AccessText.advice(agent, chosen).map(label::concat).ifPresent(console::progress);
    }
    return pushed;
  }

  /** A project that the manifest names takes precedence over the default. */
  private String project(Manifest manifest) {
    boolean named = project != null || (manifest != null && !PushPlan.projects(manifest).isEmpty());
    return named ? project : DefaultProject.of(command).ofEnvironment().orElse(null);
  }

  private PushFlags flags() {
    var variables = environment.read(application);
    return new PushFlags(
        program.choice(),
        variables,
        secrets.read(variables.keySet()),
        environment.unset(),
        models.choice(),
        run.choice(),
        application.choice(image.isGiven()),
        access.choice(),
        egress.choice());
  }

  private String text(Agent agent, String chosen, String targetOptions) {
    return wait
        ? AgentText.urls(agent)
        : "agent %s is applied; follow it: mandala agent status %s --project %s%s"
            .formatted(
                agent.getMetadata().getName(),
                agent.getMetadata().getName(),
                ShellWords.quote(chosen),
                targetOptions);
  }
}
