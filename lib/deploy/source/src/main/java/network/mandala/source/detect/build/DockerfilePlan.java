package network.mandala.source.detect.build;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.CommandLine;
import network.mandala.source.detect.node.NodeRules;
import network.mandala.source.detect.python.PythonRules;

/** A Dockerfile builds and starts its program itself. What is left to know is where it listens. */
public final class DockerfilePlan {
  static final String FILE = "Dockerfile";

  private static final Pattern SERVES = Pattern.compile("(?im)^\\s*EXPOSE\\s|(\\b|_)PORT\\b");
  private static final Pattern START = Pattern.compile("(?im)^\\s*(?:CMD|ENTRYPOINT)\\s+(.*)");
  private static final Pattern PYTHON =
      Pattern.compile(
          "(?:(?:uv|poetry) run (?:python3? )?|python[\\d.]* )(?:-u )?([\\w./-]+\\.py)[\\w -]*");
  private static final Pattern NODE = Pattern.compile("(node|npm|yarn|pnpm|bun) [\\w ./:=-]+");
  private static final Pattern EXPOSE = Pattern.compile("(?im)^[ \\t]*EXPOSE[ \\t].*");

  private static final Pattern EXPOSED_NUMBER =
      Pattern.compile("(?i)\\s*EXPOSE\\s+\\d{1,5}(/tcp)?(\\s|$)");

  /** SSH, DNS, mail and databases, which an image may bring beside its web server. */
  private static final Set<Integer> NOT_HTTP = Set.of(22, 25, 53, 3306, 5432, 6379, 27017);

  /** Where a program is told to listen when nothing names a port. */
  private static final int USUAL_PORT = 8080;

  private DockerfilePlan() {}

  public static BuildPlan of(SourceFiles files, String file) {
    return of(files, file, "");
  }

  /**
   * @param target the stage that is built; empty: the last
   */
  public static BuildPlan of(SourceFiles files, String file, String target) {
    var text = files.text(file).orElse("");
    var image = Dockerfile.parse(text, target);
    var command = command(text).filter(_ -> !SERVES.matcher(text).find());
    return new BuildPlan(
        Language.DOCKER,
        Optional.empty(),
        Optional.empty(),
        List.of(),
        command
            .filter(line -> program(files, line).filter(DockerfilePlan::isWorker).isPresent())
            .map(line -> Process.worker(new Found<>(line, file)))
            .stream()
            .toList(),
        Optional.empty(),
        Map.of(),
        exposedPort(text, image, file)
            .or(() -> program(files, image.start()).flatMap(BuildPlan::port)),
        Optional.empty(),
        Stream.concat(
                command
                    .filter(NODE.asMatchPredicate())
                    .flatMap(line -> NodeRules.noteAboutStandardInput(files))
                    .stream(),
                BuildahGaps.notes(file, text, target).stream())
            .toList());
  }

  /** The last CMD or ENTRYPOINT, as words. */
  public static Optional<String> command(String dockerfile) {
    return START
        .matcher(dockerfile)
        .results()
        .reduce((first, last) -> last)
        .map(line -> line.group(1).replaceAll("[\\[\\]\",\\s]+", " ").strip());
  }

  /** What the rules of its language say of the program that a command starts, if they know it. */
  private static Optional<BuildPlan> program(SourceFiles files, String command) {
    try {
      var python = PYTHON.matcher(command);
      if (python.matches()) {
        return Optional.of(
            new PythonRules().plan(files, PlanRequest.NONE.withEntry(python.group(1), FILE)));
      }
      return NODE.matcher(command).matches()
          ? Optional.of(AllLanguages.NODE.plan(files, PlanRequest.NONE.withCommand(command, FILE)))
          : Optional.empty();
    } catch (PlanRefused unknown) {
      return Optional.empty();
    }
  }

  private static boolean isWorker(BuildPlan plan) {
    return !plan.processes().isEmpty() && plan.processes().stream().noneMatch(Process::listens);
  }

  /**
   * The port that a Dockerfile names. Several lines of EXPOSE, or a variable there, name no port:
   * deployed agents of such a file serve on 8080, and another port could stop them.
   */
  private static Optional<Found<Integer>> exposedPort(String text, Dockerfile image, String name) {
    var lines = EXPOSE.matcher(text).results().map(MatchResult::group).toList();
    var last = image.start().substring(image.start().lastIndexOf('&') + 1);
    boolean isPlain = lines.size() == 1 && EXPOSED_NUMBER.matcher(lines.getFirst()).lookingAt();
    return (isPlain
            ? firstHttpPort(image.ports())
            : Optional.of(USUAL_PORT).filter(image.ports()::contains))
        .map(port -> new Found<>(port, "EXPOSE in " + name))
        .or(() -> CommandLine.port(last).map(port -> new Found<>(port, "the command in " + name)))
        .or(
            () ->
                firstHttpPort(isPlain ? Dockerfile.parse(lines.getFirst(), "").ports() : List.of())
                    .map(port -> new Found<>(port, "EXPOSE in another stage of " + name)));
  }

  private static Optional<Integer> firstHttpPort(List<Integer> ports) {
    return ports.stream().filter(port -> ports.size() == 1 || !NOT_HTTP.contains(port)).findFirst();
  }
}
