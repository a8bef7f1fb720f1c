package network.mandala.source.detect.node;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.json.JsonReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.json.JsonMapper;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;

/** Programs for Deno, which fetches what a file imports. */
record Deno(Project project, PlanRequest request) {
  private static final String FOLDER = "/deps/deno";
  private static final JsonMapper JSON =
      JsonMapper.builder()
          .enable(JsonReadFeature.ALLOW_JAVA_COMMENTS, JsonReadFeature.ALLOW_TRAILING_COMMA)
          .build();
  private static final Pattern CODE =
      Pattern.compile(
          "\\bDeno\\.|from\\s+['\"](jsr:|npm:|https://(deno\\.land|esm\\.sh|jsr\\.io))");
  private static final String[] ENTRIES = {
    "main.ts",
    "main.js",
    "main.tsx",
    "main.mts",
    "server.ts",
    "server.js",
    "mod.ts",
    "app.ts",
    "index.ts",
    "index.js",
    "src/main.ts",
    "src/index.ts",
    "src/server.ts"
  };

  /** Whether the folder is for Deno and not for Node.js. */
  static boolean isOne(SourceFiles files) {
    return !files.has(PackageJson.NAME)
        && (settings(files).isPresent()
            || files
                .first(ENTRIES)
                .flatMap(files::text)
                .filter(text -> CODE.matcher(text).find())
                .isPresent());
  }

  private static Optional<String> settings(SourceFiles files) {
    return files.first("deno.json", "deno.jsonc");
  }

  BuildPlan plan() {
    var tasks = tasks();
    var entry = request.entry().or(() -> entryOf(tasks)).or(this::usualEntry);
    var command = command(tasks, entry);
    var steps = new ArrayList<Step>();
    String from = settings(project.files()).orElse(command.from());
    var deno = PackageManagerChoice.usual(PackageManager.DENO);
    steps.add(Step.install(deno.install("/deps"), from));
    entry.ifPresent(
        file ->
            steps.add(
                Step.install("DENO_DIR=%s deno cache %s".formatted(FOLDER, file.value()), from)));
    build(tasks, from).ifPresent(steps::add);
    return new BuildPlan(
        Language.NODE,
        Optional.of(NodeVersion.of(project, request).chosen()),
        Optional.of(new Found<>(deno.found().value(), from)),
        steps,
        List.of(Process.web(command)),
        Optional.empty(),
        Map.of("DENO_DIR", FOLDER),
        port(command),
        Optional.<Found<String>>empty(),
        List.of());
  }

  private JsonNode tasks() {
    var file = settings(project.files());
    try {
      return JSON.readTree(file.flatMap(project.files()::text).orElse("{}")).path("tasks");
    } catch (JsonProcessingException broken) {
      throw PlanRefused.invalid(
          "%s is not valid JSON, at line %d, column %d.",
          file.orElse(""), broken.getLocation().getLineNr(), broken.getLocation().getColumnNr());
    }
  }

  private static Optional<String> task(JsonNode tasks, String name) {
    JsonNode task = tasks.path(name);
    return Optional.of(task.path("command").asText(task.asText())).filter(text -> !text.isBlank());
  }

  private Optional<Found<String>> entryOf(JsonNode tasks) {
    return task(tasks, "start").stream()
        .flatMap(text -> new CommandLine(text).words().stream())
        .filter(project.files()::has)
        .filter(word -> word.matches(".*\\.[cm]?[jt]sx?"))
        .findFirst()
        .map(file -> new Found<>(file, settings(project.files()).orElse(file)));
  }

  private Optional<Found<String>> usualEntry() {
    return project.files().first(ENTRIES).map(file -> new Found<>(file, file));
  }

  private Found<String> command(JsonNode tasks, Optional<Found<String>> entry) {
    if (request.command().isPresent()) {
      return request.command().get();
    }
    var start = task(tasks, "start").filter(text -> !text.contains("--watch"));
    if (request.entry().isEmpty() && start.isPresent()) {
      return new Found<>(start.get(), settings(project.files()).orElseThrow());
    }
    return entry
        .map(file -> file.map(name -> "deno run --allow-all " + name))
        .orElseThrow(
            () ->
                PlanRefused.noStart(
                    "deno.json has no start task, and there is no main.ts, server.ts or index.ts. Say what starts the program with {COMMAND}, or name its file with {ENTRY}."));
  }

  private Optional<Step> build(JsonNode tasks, String from) {
    if (request.buildCommand().isPresent()) {
      return request.buildStep();
    }
    return task(tasks, "build")
        .map(text -> Step.build("DENO_DIR=" + FOLDER + " deno task build", from));
  }

  /** It does not read PORT by itself. */
  private Optional<Found<Integer>> port(Found<String> command) {
    var line = new CommandLine(command.value());
    return line.verb().equals("serve") && line.option("--port").isEmpty()
        ? Optional.of(Found.guessed(8000, command.from()))
        : ListeningPort.of(project, command);
  }
}
