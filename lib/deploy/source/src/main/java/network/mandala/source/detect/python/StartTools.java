package network.mandala.source.detect.python;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;

/**
 * Package managers that a start script calls. They are told to use what the build has installed.
 */
final class StartTools {
  private static final Pattern RUNNER =
      Pattern.compile("(?<![\\w/-])(uv|poetry|pipenv|pdm) run\\b");

  private StartTools() {}

  static void add(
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
            Map.of(
                "UV_NO_SYNC",
                "1",
                "UV_PROJECT_ENVIRONMENT",
                "/deps",
                "UV_PYTHON",
                "/deps/bin/python3",
                "UV_CACHE_DIR",
                "/tmp/uv"));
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
