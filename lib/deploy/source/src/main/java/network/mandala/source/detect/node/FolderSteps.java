package network.mandala.source.detect.node;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;

/**
 * The steps for a program that is not at the top.
 *
 * @param inside the steps of the program itself
 */
record FolderSteps(Project root, String folder, BuildSteps inside) {
  private static final Pattern BUILDS_ALL =
      Pattern.compile(
          "\\b(turbo|nx|lerna|moon|wsrun|workspaces?|foreach)\\b|\\s(-ws|-r|--recursive|--filter)\\b");

  static String in(String folder, String command) {
    var parts = CommandLine.parts(command);
    String whole =
        parts.size() == 1 && !parts.getFirst().isSimple() ? "(" + command + ")" : command;
    boolean isKnown =
        parts.getFirst().program().matches("node|npm|yarn|pnpm|bun|bunx|deno|rm|\\(.*");
    return "cd %s && %s%s"
        .formatted(
            folder, isKnown ? "" : "export PATH=\"$PWD/node_modules/.bin:$PATH\" && ", whole);
  }

  /** The name of a file of the folder as seen from the top; other sources stay as they are. */
  static String source(SourceFiles all, String folder, String from) {
    return all.has(folder + "/" + from) ? folder + "/" + from : from;
  }

  List<Step> steps() {
    return root.workspace().folders().contains(folder) ? ofWorkspace() : besideOthers();
  }

  private List<Step> ofWorkspace() {
    var build = build();
    String running = inside.running();
    var atTop = new BuildSteps(root, PlanRequest.NONE, Optional.empty(), Optional.empty());
    boolean development =
        !build.isEmpty()
            || InstallScripts.of(root).needed()
            || DevelopmentUse.of(inside.project(), running);
    String building = atTop.building(build) + "\n" + inside.building(inside.build());
    var packages = List.of(root.json(), inside.project().json());
    var steps =
        new ArrayList<>(new Programs(root.manager(), packages, building, running).steps(true));
    steps.addAll(atTop.installation(development));
    steps.addAll(build);
    return steps;
  }

  private List<Step> build() {
    var steps = new ArrayList<Step>();
    var own = inside.build();
    var script = BuildSteps.script(root);
    boolean plain =
        inside.framework().filter(known -> !known.buildEnvironment().isEmpty()).isEmpty();
    if (inside.request().buildCommand().isEmpty()
        && plain
        && script.filter(this::buildsIt).isPresent()) {
      steps.add(Step.build(root.manager().run(script.get()), PackageJson.NAME));
      own = own.stream().skip(BuildSteps.script(inside.project()).isPresent() ? 1 : 0).toList();
    } else {
      for (String needed : root.workspace().neededBy(root.files(), folder)) {
        BuildSteps.script(root.member(needed))
            .map(root.manager()::run)
            .map(command -> Step.build(in(needed, command), needed + "/" + PackageJson.NAME))
            .ifPresent(steps::add);
      }
    }
    own.forEach(step -> steps.add(inFolder(step)));
    return steps;
  }

  private boolean buildsIt(String script) {
    String text = new Scripts(root).withCalled("npm run " + script);
    return BUILDS_ALL.matcher(text).find() || text.contains(folder);
  }

  /** Two programs with packages of their own. */
  private List<Step> besideOthers() {
    var steps =
        new ArrayList<>(
            new BuildSteps(root, PlanRequest.NONE, Optional.empty(), Optional.empty()).steps());
    inside.steps().stream().map(this::inFolder).forEach(steps::add);
    return steps;
  }

  private Step inFolder(Step step) {
    boolean isElsewhere = step.command().startsWith("npm install --global");
    return isElsewhere
        ? step
        : new Step(
            step.kind(), in(folder, step.command()), source(root.files(), folder, step.from()));
  }
}
