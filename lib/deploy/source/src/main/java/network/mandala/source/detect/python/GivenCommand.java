package network.mandala.source.detect.python;

import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;

/** A command that a person or a file names. */
final class GivenCommand {
  /** Package managers are there while building only, and what they would run is on the PATH. */
  private static final Pattern RUNNER =
      Pattern.compile(
          "(?<![\\w/-])(?:uv|poetry|pipenv|pdm|rye) run"
              + "(?:\\s+--(?:with|extra|group|python|env-file|package|project)(?:=|\\s+)\\S+|\\s+--[\\w-]+)*\\s+(?<next>\\S+)");

  private static final Pattern FILE =
      Pattern.compile(
          "(?:^|&&|;|exec)\\s*python3?(?:\\s+-[uOB]+)*\\s+(?:-m\\s+(?<module>[\\w.]+)|(?<path>[\\w./-]+\\.py))");

  private static final Pattern WORKER =
      Pattern.compile(
          "\\b(celery\\b.*\\b(worker|beat)|rq worker|dramatiq|arq|huey_consumer\\S*|faust\\b.*worker)\\b");

  private GivenCommand() {}

  static Start start(Found<String> given, PythonFiles files) {
    String command = withoutRunner(given.value());
    if (command.matches("chainlit run [^;&|]*") && !command.contains("--host")) {
      command += " --host 0.0.0.0" + (command.contains("--port") ? "" : " --port $PORT");
    }
    return start(command, given, files);
  }

  private static Start start(String command, Found<String> given, PythonFiles files) {
    var start = Start.of(command, given.from());
    if (WORKER.matcher(command).find()) {
      return start.withoutListening();
    }
    var server =
        Arrays.stream(WebServer.values())
            .filter(
                one ->
                    Pattern.compile("(^|[\\s;&|/])" + one.command() + "\\s")
                        .matcher(command)
                        .find())
            .findFirst();
    if (server.isPresent()) {
      return start.by(server.get());
    }
    return file(command, files)
        .map(files::file)
        .map(files::withImports)
        .map(behind -> started(start, behind))
        .orElse(start);
  }

  private static Start started(Start start, List<PythonFile> behind) {
    return Purpose.of(behind) == Purpose.WORKER
        ? start.withoutListening()
        : start.at(
            Listening.of(behind).flatMap(one -> Starting.fixed(one.port(), one.file().path())));
  }

  private static Optional<String> file(String command, PythonFiles files) {
    Matcher found = FILE.matcher(command);
    if (!found.find()) {
      return Optional.empty();
    }
    if (found.group("path") != null) {
      return Optional.of(found.group("path").replaceFirst("^\\./", "")).filter(files::has);
    }
    String path = found.group("module").replace('.', '/');
    return Stream.of("", "src/")
        .flatMap(root -> Stream.of(root + path + ".py", root + path + "/__main__.py"))
        .filter(files::has)
        .findFirst();
  }

  static String withoutRunner(String command) {
    return RUNNER
        .matcher(command)
        .replaceAll(
            found -> {
              String next = found.group("next");
              boolean forPython = next.endsWith(".py") || next.equals("-m");
              return Matcher.quoteReplacement((forPython ? "python " : "") + next);
            });
  }
}
