package network.mandala.source.detect.node;

import static network.mandala.source.detect.host.CommandLine.migrates;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.text.ShellWords;

/** The steps from the source to what can be started. */
record BuildSteps(
    Project project, PlanRequest request, Optional<Production> framework, Optional<Start> start) {

  /** Scripts that build, as hosts call them; the first counts. */
  private static final List<String> SCRIPTS =
      List.of(
          "heroku-postbuild",
          "gcp-build",
          "build",
          "vercel-build",
          "build:prod",
          "docs:build",
          "compile");

  List<Step> steps() {
    var build = build();
    var atInstallation = InstallScripts.of(project);
    String running = running();
    boolean neededLater = DevelopmentUse.of(project, running);
    boolean development = !build.isEmpty() || atInstallation.needed() || neededLater;
    boolean hasPackages = project.hasPackages(development) || atInstallation.needed();
    var steps =
        new ArrayList<>(
            new Programs(project.manager(), List.of(project.json()), building(build), running)
                .steps(hasPackages));
    if (hasPackages) {
      steps.addAll(installation(development));
    }
    new FoldersWithPackages(project, running + "\n" + building(build)).steps().forEach(steps::add);
    steps.addAll(build);
    if (development && !neededLater && start.isPresent() && project.canPrune()) {
      steps.addAll(new Installation(project.manager(), false).prune());
    }
    return steps;
  }

  List<Step> installation(boolean development) {
    var steps = new ArrayList<Step>();
    for (String change : InstallScripts.of(project).changes()) {
      steps.add(Step.install(change, PackageJson.NAME));
    }
    if (refusesVersion()) {
      steps.add(Step.install("npm pkg delete engines.node", PackageJson.NAME));
    }
    if (project.manager().manager() == PackageManager.YARN_BERRY) {
      // Its other way to install hides the packages from Node.js itself.
      steps.add(Step.install("yarn config set nodeLinker node-modules", ".yarnrc.yml"));
    }
    steps.add(new Installation(project.manager(), development).step());
    return steps;
  }

  /** pnpm ends when package.json names another version of Node.js, and npm when it is told to. */
  private boolean refusesVersion() {
    boolean isStrict =
        project.manager().manager() == PackageManager.PNPM
            || project
                .files()
                .text(".npmrc")
                .filter(text -> text.contains("engine-strict=true"))
                .isPresent();
    return isStrict
        && project
            .json()
            .text("engines", "node")
            .filter(
                range ->
                    !NodeVersion.isIn(range, NodeVersion.of(project, request).chosen().value()))
            .isPresent();
  }

  /** All that the program runs, with the scripts that it calls. */
  String running() {
    return start
        .map(
            found ->
                new Scripts(project)
                    .withCalled(
                        found.command().value() + request.release().map("\n"::concat).orElse("")))
        .orElse("");
  }

  /** All that a build runs, with the scripts that it calls. */
  String building(List<Step> build) {
    return new Scripts(project)
        .withCalled(build.stream().map(Step::command).collect(Collectors.joining("\n")));
  }

  List<Step> build() {
    if (request.buildCommand().isPresent()) {
      return request.buildStep().stream().toList();
    }
    var steps = new ArrayList<Step>();
    script(project)
        .ifPresent(
            name ->
                steps.addAll(withoutReleasedSteps(project, name, request.release().orElse(""))));
    if (needsPrisma()) {
      steps.add(Step.build("prisma generate", PackageJson.NAME));
    }
    usual()
        .ifPresent(command -> steps.add(Step.build(variables() + command.value(), command.from())));
    var done =
        steps.stream().flatMap(step -> Stream.of(step.command(), text(step.command()))).toList();
    for (var found : start.stream().toList()) {
      for (String command : found.build()) {
        if (!done.contains(command) && !done.contains(text(command))) {
          steps.add(Step.build(command, found.command().from()));
        }
      }
    }
    for (var known : framework.stream().toList()) {
      String from = known.command().map(Found::from).orElse(PackageJson.NAME);
      known.finish().forEach(command -> steps.add(Step.build(command, from)));
    }
    return steps;
  }

  /** Its client is made of the schema, and newer versions leave that to the program. */
  private boolean needsPrisma() {
    return project.json().dependsOn("@prisma/client")
        && project.json().dependsOn("prisma")
        && project.files().paths().stream().anyMatch(path -> path.endsWith(".prisma"))
        && project.json().scripts().stream()
            .flatMap(name -> project.json().script(name).stream())
            .noneMatch(text -> text.contains("prisma generate"));
  }

  private Optional<Found<String>> usual() {
    return script(project)
        .map(name -> new Found<>(project.manager().run(name), PackageJson.NAME))
        .or(
            () ->
                framework
                    .map(Production::build)
                    .filter(command -> !command.isEmpty())
                    .map(command -> new Found<>(command, PackageJson.NAME)));
  }

  /** The name of the script that builds a program. */
  static Optional<String> script(Project project) {
    return SCRIPTS.stream()
        .filter(
            name ->
                project.json().script(name).filter(text -> !text.startsWith("docker")).isPresent())
        .findFirst();
  }

  private String variables() {
    return framework.map(Production::buildEnvironment).orElse(Map.of()).entrySet().stream()
        .map(variable -> variable.getKey() + "=" + variable.getValue() + " ")
        .collect(Collectors.joining());
  }

  private String text(String command) {
    return new Scripts(project)
        .called(new CommandLine(command))
        .flatMap(project.json()::script)
        .orElse(command);
  }

  /**
   * Returns the steps that take the release command's migrations out of the build's copy of
   * package.json, since a build has no database.
   */
  private static List<Step> withoutReleasedSteps(Project project, String script, String release) {
    var steps = new ArrayList<Step>();
    for (var name : List.of("pre" + script, script, "post" + script)) {
      var parts = CommandLine.parts(project.json().script(name).orElse(""));
      var kept =
          parts.stream()
              .map(CommandLine::text)
              .filter(part -> !migrates(part) || !release.contains(part))
              .toList();
      if (kept.size() < parts.size()) {
        var text = kept.isEmpty() ? "true" : String.join(" && ", kept);
        steps.add(
            Step.build(
                "npm pkg set scripts.%s=%s".formatted(name, ShellWords.quote(text)),
                PackageJson.NAME));
      }
    }
    return steps;
  }
}
