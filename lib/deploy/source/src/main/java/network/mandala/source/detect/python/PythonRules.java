package network.mandala.source.detect.python;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Step;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;

/** Programs in Python, with pip or whatever else installs what they need. */
public final class PythonRules implements LanguageRules {
  private static final Pattern SIGN =
      Pattern.compile(
          ".*\\.py|requirements.*\\.(txt|in)|pyproject\\.toml|Pipfile|Pipfile\\.lock|uv\\.lock"
              + "|poetry\\.lock|pdm\\.lock|environment\\.ya?ml");

  private static final List<String> LISTS =
      List.of(
          "requirements.txt", "pyproject.toml", "Pipfile", "uv.lock", "poetry.lock", "pdm.lock");
  private static final Pattern RUNNER =
      Pattern.compile("(?<![\\w/-])(uv|poetry|pipenv|pdm) run\\b");

  @Override
  public boolean recognize(SourceFiles files) {
    return files.hasAtTop(SIGN);
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    var version = VersionChoice.of(files, request);
    var installation = Installation.of(files);
    var space = Space.of(files);
    var search = new StartSearch(files, installation.project());
    Start start =
        request
            .command()
            .map(search::byCommand)
            .or(() -> request.entry().map(search::byEntry))
            .or(() -> space.flatMap(one -> one.entry(files)).map(search::byEntry))
            .orElseGet(search::byFiles);

    var steps = new ArrayList<>(installation.steps());
    OldPins.oldSetuptools(files).ifPresent(steps::add);
    space
        .filter(one -> !lists(files, one.framework()))
        .map(Space::installation)
        .ifPresent(steps::add);
    start
        .server()
        .filter(server -> !lists(files, server.packageName()))
        .map(WebServer::installation)
        .ifPresent(steps::add);
    steps.addAll(builds(files, request.buildCommand(), start.builds()));

    var environment = new TreeMap<>(start.environment());
    environment.put("PYTHONUNBUFFERED", "1");
    addStartTools(
        files, start.process().command() + "\n" + request.release().orElse(""), steps, environment);
    start
        .server()
        // Both servers read it: addresses that the program writes begin with https then.
        .ifPresent(server -> environment.put("FORWARDED_ALLOW_IPS", "*"));
    return new BuildPlan(
        Language.PYTHON,
        Optional.of(version.version()),
        installation.packageManager(),
        steps,
        start.processes(),
        Optional.empty(),
        environment,
        start.port(),
        Optional.empty(),
        Stream.of(version.notes(), installation.notes(), start.notes(), Django.notes(files))
            .flatMap(List::stream)
            .toList());
  }

  private static boolean lists(SourceFiles files, String packageName) {
    var name = Pattern.compile("(?m)(^|[\\s\"'])" + packageName + "(?![\\w-])");
    return LISTS.stream()
        .flatMap(path -> files.text(path).stream())
        .anyMatch(text -> name.matcher(text).find());
  }

  private static List<Step> builds(
      SourceFiles files, Optional<Found<String>> wanted, List<Step> usual) {
    if (wanted.isEmpty()) {
      return usual;
    }
    // What is built can be said otherwise, what the start needs cannot.
    return Stream.concat(
            usual.stream().filter(step -> step.kind() == Step.Kind.INSTALL),
            wanted.stream()
                .filter(command -> !command.value().isBlank())
                .map(
                    command ->
                        Step.build(
                            Django.build(files, GivenCommand.withoutRunner(command.value())),
                            command.from())))
        .toList();
  }

  /**
   * Adds the package managers that a start script calls, and tells them to use what the build has
   * installed.
   */
  private static void addStartTools(
      SourceFiles files, String commands, List<Step> steps, Map<String, String> environment) {
    var scripts =
        Stream.of(commands.split("[\\s;&|()'\"]+"))
            .map(word -> word.replaceFirst("^(\\./|/app/)", ""))
            .filter(word -> !word.endsWith(".py") && files.has(word))
            .flatMap(word -> files.text(word).stream());
    for (var tool :
        Stream.concat(Stream.of(commands), scripts)
            .flatMap(text -> RUNNER.matcher(text).results())
            .map(call -> call.group(1))
            .distinct()
            .toList()) {
      if (tool.equals("uv")) {
        steps.add(Step.install("pip install uv", "the start command"));
        environment.putAll(
            Map.ofEntries(
                Map.entry("UV_NO_SYNC", "1"),
                Map.entry("UV_PROJECT_ENVIRONMENT", "/deps"),
                Map.entry("UV_PYTHON", "/deps/bin/python3"),
                Map.entry("UV_CACHE_DIR", "/tmp/uv")));
      } else {
        // Apart, so that its own dependencies replace none of the program's.
        steps.add(
            Step.install(
                "python3 -m venv /deps/%1$s && /deps/%1$s/bin/pip install %1$s && ln -sf /deps/%1$s/bin/%1$s /deps/bin/"
                    .formatted(tool),
                "the start command"));
      }
    }
  }
}
