package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Site;
import network.mandala.plan.Step;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;

/** Programs for Node.js, Bun and Deno, and sites that their tools build. */
public final class NodeRules implements LanguageRules {
  private static final String[] OTHER_LANGUAGES = {
    "composer.json",
    "Gemfile",
    "manage.py",
    "mix.exs",
    "pom.xml",
    "build.gradle",
    "go.mod",
    "Cargo.toml"
  };

  @Override
  public boolean recognize(SourceFiles files) {
    return files.has(PackageJson.NAME) && !isOnlyForAssets(files)
        || files.first("index.js", "index.mjs", "index.cjs", "index.ts").isPresent()
            && !files.has("index.html")
        || StartFile.only(files).isPresent()
        || Deno.isOne(files);
  }

  /** For a source that is built in another way. */
  public static Optional<String> noteAboutStandardInput(SourceFiles files) {
    try {
      return Servers.noteOnStandardInput(Project.in(files));
    } catch (PlanRefused unknown) {
      return Optional.empty();
    }
  }

  /** Programs in other languages have a package.json for their styles and scripts. */
  private static boolean isOnlyForAssets(SourceFiles files) {
    return files.first(OTHER_LANGUAGES).isPresent()
        && new Scripts(Project.in(files)).start("start").isEmpty();
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    var root = Project.in(files);
    if (Deno.isOne(files)) {
      return new Deno(root, request).plan();
    }
    var elsewhere = new ProgramFolder(root, request).find();
    if (elsewhere.isPresent()) {
      var found = elsewhere.get();
      return planFolder(
          root,
          found.folder(),
          found
              .command()
              .map(command -> request.withCommand(command.value(), command.from()))
              .orElse(request));
    }
    var framework = Frameworks.of(root);
    var outcome = new StartFinder(root, request, framework).find();
    var steps = new BuildSteps(root, request, framework, outcome.start()).steps();
    return plan(root, root, request, framework, outcome, steps);
  }

  /**
   * The plan of one program of several that are installed together.
   *
   * @param files all of them
   * @param folder of the one that runs
   */
  public BuildPlan planFolder(SourceFiles files, String folder, PlanRequest request) {
    return planFolder(Project.in(files), folder, request);
  }

  private static BuildPlan planFolder(Project root, String folder, PlanRequest request) {
    boolean together = root.workspace().folders().contains(folder);
    var program = together ? root.member(folder) : root.nested(folder);
    var framework = Frameworks.of(program);
    var outcome = new StartFinder(program, request, framework).find();
    var inside = new BuildSteps(program, request, framework, outcome.start());
    var steps = new FolderSteps(root, folder, inside).steps();
    return in(root.files(), folder, plan(root, program, request, framework, outcome, steps));
  }

  private static Map<String, String> environment(Project program, Optional<Production> framework) {
    var variables = new TreeMap<>(ListeningPort.variablesForAllAddresses(program));
    framework.map(Production::environment).ifPresent(variables::putAll);
    return variables;
  }

  private static BuildPlan in(SourceFiles all, String folder, BuildPlan plan) {
    var processes =
        plan.processes().stream()
            .map(
                one ->
                    new Process(
                        one.name(),
                        FolderSteps.in(folder, one.command()),
                        one.listens(),
                        FolderSteps.source(all, folder, one.from())))
            .toList();
    var site =
        plan.site()
            .map(
                one ->
                    new Site(
                        SourceText.normalize(folder + "/" + one.directory()),
                        one.singlePage(),
                        FolderSteps.source(all, folder, one.from())));
    return new BuildPlan(
        plan.language(),
        plan.version(),
        plan.packageManager(),
        plan.steps(),
        processes,
        site,
        plan.environment(),
        plan.port()
            .map(
                one ->
                    new Found<>(
                        one.value(), FolderSteps.source(all, folder, one.from()), one.origin())),
        plan.healthCheck(),
        plan.notes());
  }

  private static BuildPlan plan(
      Project root,
      Project program,
      PlanRequest request,
      Optional<Production> framework,
      Outcome outcome,
      List<Step> steps) {
    var version = NodeVersion.of(root, request);
    var command = outcome.start().map(Start::command);
    boolean listens = !Servers.isWorker(program);
    List<Process> processes =
        command.map(found -> listens ? Process.web(found) : Process.worker(found)).stream()
            .toList();
    var notes = new ArrayList<>(version.notes());
    Servers.noteOnStandardInput(program).ifPresent(notes::add);
    command
        .flatMap(found -> ListeningPort.noteOnLocalhost(program, found.value()))
        .ifPresent(notes::add);
    return new BuildPlan(
        Language.NODE,
        Optional.of(version.chosen()),
        steps.isEmpty() ? Optional.empty() : Optional.of(root.manager().found()),
        steps,
        processes,
        outcome.site(),
        command.isPresent() ? environment(program, framework) : Map.of(),
        command.filter(found -> listens).flatMap(found -> ListeningPort.of(program, found)),
        command.flatMap(AgentSetup::healthCheck),
        notes);
  }
}
