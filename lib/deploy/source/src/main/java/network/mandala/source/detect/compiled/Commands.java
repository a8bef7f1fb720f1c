package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.plan.PlanRequest;
import network.mandala.source.SourceFiles;

/** The programs that a command for a shell starts. */
final class Commands {
  private static final Pattern END = Pattern.compile("&&|\\|\\||[;|&\\n()]");
  private static final Pattern BEFORE =
      Pattern.compile("^(?:\\s*(?:exec|env|nohup|time|[A-Za-z_][A-Za-z0-9_]*=\\S*)(?=\\s))+");
  private static final Pattern IN_A_FOLDER = Pattern.compile("(?:\\.|/app|bin|target)/[\\w./-]+");

  private static final Pattern COMPILES =
      Pattern.compile(
          "\\s*(?:go\\s+(?:build|install|mod|get|generate)|cargo\\s+(?:build|fetch))\\s.*");

  private Commands() {}

  /**
   * Some commands compile the program before they start it. That belongs to the build: there is no
   * compiler any more when the program starts.
   */
  static PlanRequest withoutCompiling(PlanRequest request) {
    if (request.command().isEmpty()) {
      return request;
    }
    var command = request.command().get();
    var parts = new ArrayList<>(List.of(command.value().split("&&")));
    var compiling = new ArrayList<String>();
    while (parts.size() > 1 && COMPILES.matcher(parts.getFirst()).matches()) {
      compiling.add(parts.removeFirst().strip());
    }
    if (compiling.isEmpty()) {
      return request;
    }
    var rest = request.withCommand(String.join("&&", parts).strip(), command.from());
    return request.buildCommand().isPresent()
        ? rest
        : rest.withBuildCommand(String.join(" && ", compiling), command.from());
  }

  /** The first word of each part of it. */
  static List<String> programs(String command) {
    return END.splitAsStream(command)
        .map(part -> BEFORE.matcher(part).replaceFirst("").strip())
        .filter(part -> !part.isEmpty())
        .map(part -> part.split("\\s", 2)[0].replaceAll("[\"']", ""))
        .toList();
  }

  /**
   * Those that the folder has not, so that the build has to make them; also those that a script of
   * the folder starts.
   */
  static List<String> missingPrograms(String command, SourceFiles files) {
    var missing = new ArrayList<String>();
    for (String program : programs(command)) {
      if (!files.has(inFolder(program))) {
        missing.add(program);
      } else {
        programs(files.text(inFolder(program)).orElse("")).stream()
            .filter(inside -> IN_A_FOLDER.matcher(inside).matches())
            .filter(inside -> !files.has(inFolder(inside)))
            .forEach(missing::add);
      }
    }
    missing.removeIf(program -> program.startsWith("/") && !program.startsWith("/app/"));
    return missing;
  }

  /** The path of a program, relative to the folder that is /app when it runs. */
  static String inFolder(String program) {
    return program.replaceFirst("^(?:\\./|/app/)", "");
  }
}
