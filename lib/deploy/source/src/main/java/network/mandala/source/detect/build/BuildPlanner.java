package network.mandala.source.detect.build;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Site;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.build.AllLanguages.Rules;
import network.mandala.source.detect.compiled.PhpRules;
import network.mandala.source.detect.host.HostFacts;
import network.mandala.source.detect.host.HostFiles;
import network.mandala.source.detect.node.AgentSetup;
import network.mandala.source.detect.node.OutsidePackages;
import network.mandala.text.ShellWords;

/**
 * Makes the plan of a folder. What counts, first wins: what a person says, a Dockerfile, a
 * Procfile, the file of another host, and then what the rules of the language find.
 */
public final class BuildPlanner {

  /** A page with scripts that no browser runs as they are. */
  private static final Pattern UNBUILT = Pattern.compile("src=[\"'][^\"']+\\.(tsx?|jsx)[\"']");

  private BuildPlanner() {}

  /**
   * The plan of a program in a folder of the source. Where it needs what lies beside that folder,
   * commands and paths are those at the top of the source.
   *
   * @param folder empty: the program is at the top
   * @throws PlanRefused when it cannot run as it is
   */
  public static BuildPlan plan(SourceFiles source, String folder, PlanRequest request) {
    if (request.builder().isPresent()) {
      return BuildpacksPlan.of(source.in(folder), request);
    }
    if (!Neighbors.areNeeded(source, folder)) {
      var files = folder.isEmpty() ? AgentSetup.applied(source) : source.in(folder);
      var plan = plan(files, request);
      if (plan.language() == Language.NODE) {
        OutsidePackages.refuse(files);
      }
      return plan;
    }
    var program = source.in(folder);
    boolean isNode =
        request
            .language()
            .map(Language.NODE::equals)
            .orElseGet(() -> AllLanguages.NODE.recognize(program));
    return isNode
        ? AllLanguages.NODE.planFolder(source, folder, request)
        : fromTheTop(folder, plan(program, request));
  }

  private static BuildPlan plan(SourceFiles files, PlanRequest request) {
    if (isDockerfile(files, request)) {
      return DockerfilePlan.of(files, DockerfilePlan.FILE);
    }
    var host =
        request
            .release()
            .map(_ -> HostFiles.apart(files))
            .map(facts -> facts.withoutRelease(facts.processes()))
            .orElseGet(() -> HostFiles.read(files));
    var builder =
        request.language().isEmpty() && request.entry().isEmpty()
            ? PhpRules.builderFor(files)
            : Optional.<Found<String>>empty();
    if (builder.isPresent()) {
      return BuildpacksPlan.of(files, request.withBuilder(builder.get()));
    }
    var plan = firstThatRuns(files, with(host, request));
    return with(host, request, plan);
  }

  /** It wins, unless a person asks for something that only a build without it can do. */
  private static boolean isDockerfile(SourceFiles files, PlanRequest request) {
    return request.allowsDockerfile()
        && (request.language().isPresent() || files.has(DockerfilePlan.FILE));
  }

  /** What the files of hosts say is asked for, where the person says nothing. */
  private static PlanRequest with(HostFacts host, PlanRequest request) {
    var wanted = request;
    if (request.command().isEmpty() && request.entry().isEmpty() && !host.processes().isEmpty()) {
      var first = host.processes().getFirst();
      wanted = wanted.withCommand(first.command(), first.from());
    }
    if (request.buildCommand().isEmpty() && host.buildCommand().isPresent()) {
      var build = host.buildCommand().get();
      wanted = wanted.withBuildCommand(build.value(), build.from());
    }
    return wanted;
  }

  private static BuildPlan firstThatRuns(SourceFiles files, PlanRequest request) {
    var candidates = candidates(files, request);
    if (candidates.isEmpty()) {
      throw NoProgram.in(files);
    }
    PlanRefused refusal = null;
    for (var rules : candidates) {
      if (refusal != null
          && rules.language() == Language.STATIC
          && files.contains("index.html", UNBUILT)) {
        continue;
      }
      try {
        return rules.rules().plan(files, request);
      } catch (PlanRefused refused) {
        refusal = refusal == null ? refused : refusal;
      }
    }
    throw refusal;
  }

  private static List<Rules> candidates(SourceFiles files, PlanRequest request) {
    var found =
        AllLanguages.RULES.stream()
            .filter(rules -> request.language().map(rules.language()::equals).orElse(true))
            .filter(rules -> rules.rules().recognize(files))
            .toList();
    if (found.isEmpty() && request.language().isPresent()) {
      // A person knows better: the rules say what they miss.
      return AllLanguages.RULES.stream()
          .filter(rules -> rules.language() == request.language().get())
          .reduce((first, last) -> last)
          .stream()
          .toList();
    }
    return first(namedLanguage(files, request), found);
  }

  /** A command names its language; a script that starts a Node program counts more than a file. */
  private static Optional<Language> namedLanguage(SourceFiles files, PlanRequest request) {
    return request
        .command()
        .map(Found::value)
        .flatMap(BuildPlanner::languageOfCommand)
        .or(
            () ->
                files.contains("package.json", START_SCRIPT)
                    ? Optional.of(Language.NODE)
                    : Optional.empty());
  }

  private static List<Rules> first(Optional<Language> language, List<Rules> rules) {
    return rules.stream()
        .sorted(
            Comparator.comparing(
                candidate -> language.filter(candidate.language()::equals).isEmpty()))
        .toList();
  }

  private static final Pattern START_SCRIPT = Pattern.compile("\"start\"\\s*:\\s*\"");
  private static final Pattern BEFORE_PROGRAM =
      Pattern.compile("^(?:exec +|env +|[A-Za-z_]\\w*=\\S* +)*");

  private static final Map<Language, Pattern> PROGRAMS_BY_LANGUAGE =
      Map.of(
          Language.NODE,
          Pattern.compile("node|npm|npx|yarn|pnpm|pnpx|bun|bunx|deno|tsx|ts-node|next|nuxt"),
          Language.PYTHON,
          Pattern.compile(
              "python[0-9.]*|gunicorn|uvicorn|hypercorn|daphne|waitress-serve|flask|fastapi|celery|uv|"
                  + "poetry|pdm|pipenv|streamlit|chainlit|langgraph|rq|dramatiq"),
          Language.RUBY,
          Pattern.compile("ruby|bundle|rails|rackup|puma|(?:bin/)?rails|rake|sidekiq"),
          Language.JAVA,
          Pattern.compile("java|mvn|(?:\\./)?mvnw|(?:\\./)?gradlew|gradle"),
          Language.GO,
          Pattern.compile("go"),
          Language.RUST,
          Pattern.compile("cargo"));

  private static BuildPlan with(HostFacts host, PlanRequest request, BuildPlan plan) {
    var processes = new ArrayList<>(host.afterRelease(plan.processes()));
    if (request.command().isEmpty() && request.entry().isEmpty() && host.processes().size() > 0) {
      // The rules may have found out where the command finds its program: theirs comes first.
      var first = host.processes().getFirst();
      if (!processes.isEmpty()) {
        var found = processes.getFirst();
        processes.clear();
        processes.add(first.withCommand(found.command()));
      }
      processes.addAll(host.processes().subList(1, host.processes().size()));
    }
    var notes = new ArrayList<>(host.notes());
    notes.addAll(plan.notes());
    return new BuildPlan(
        plan.language(),
        version(plan),
        plan.packageManager(),
        plan.steps(),
        processes,
        processes.isEmpty() ? site(host, plan) : Optional.empty(),
        plan.environment(),
        host.port().or(plan::port),
        host.healthCheck().or(plan::healthCheck),
        notes);
  }

  /** A program that installs nothing and asks for no version runs on whichever the provider has. */
  private static Optional<Found<String>> version(BuildPlan plan) {
    return plan.steps().isEmpty() && plan.language() != Language.PHP
        ? plan.version().filter(Found::wasSaid)
        : plan.version();
  }

  private static Optional<Site> site(HostFacts host, BuildPlan plan) {
    return plan.site()
        .map(
            site ->
                host.siteFolder()
                    .map(folder -> new Site(folder.value(), site.singlePage(), folder.from()))
                    .orElse(site));
  }

  /** Which language a command belongs to, by the program that it calls. */
  private static Optional<Language> languageOfCommand(String command) {
    var program = BEFORE_PROGRAM.matcher(command.strip()).replaceFirst("").split("\\s", 2)[0];
    return PROGRAMS_BY_LANGUAGE.entrySet().stream()
        .filter(entry -> entry.getValue().matcher(program).matches())
        .map(Map.Entry::getKey)
        .findAny();
  }

  /** The plan of a program in a folder, as it reads from the top of the source. */
  private static BuildPlan fromTheTop(String folder, BuildPlan plan) {
    String change = "cd " + ShellWords.quote(folder) + " && ";
    return new BuildPlan(
        plan.language(),
        plan.version(),
        plan.packageManager(),
        plan.steps().stream()
            .map(step -> new Step(step.kind(), change + step.command(), folder + "/" + step.from()))
            .toList(),
        plan.processes().stream()
            .map(
                process ->
                    process.withCommand(
                        change + "exec " + process.command().replaceFirst("^exec +", "")))
            .toList(),
        plan.site()
            .map(
                site ->
                    new Site(
                        site.directory().isEmpty() ? folder : folder + "/" + site.directory(),
                        site.singlePage(),
                        site.from())),
        plan.environment(),
        plan.port(),
        plan.healthCheck(),
        plan.notes());
  }
}
