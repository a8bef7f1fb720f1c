package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.LinkedHashSet;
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
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;

/** Programs in Go. */
public final class GoRules implements LanguageRules {
  private static final String PROGRAM = "/deps/bin/server";
  private static final Pattern RUN =
      Pattern.compile("\\bgo\\s+run\\s+(?:-\\S+\\s+)*(\\S+\\.go(?:\\s+\\S+\\.go)*|\\S+)");
  private static final Pattern OUTPUT = Pattern.compile("\\s-o[ =]?([^\\s;&|]+)");
  private static final Pattern COMPILER = Pattern.compile("\\bgo\\s+(?:build|install)\\b");
  private static final Pattern PORT =
      Pattern.compile(
          "(?:(?:Listen\\w*|Run\\w*|Start\\w*|Serve|\\w*(?<![Rr]emote)[Aa]ddr\\w*|\\w*[Pp]ort\\w*)\\b[^\\n]{0,60}?"
              + "[\"`](?:localhost|[\\d.]*|\\[::\\])?:?|\\b[Pp]ort\"?\\s*(?:,|:?=)\\s*)"
              + "(80|\\d{4,5})\\b");
  private static final Pattern SERVER =
      Pattern.compile(
          "ListenAnd|\\bnet\\.Listen|\\.Listen\\w*\\(|\\.Serve\\w*\\(|http\\.Handle|\"PORT\""
              + "|gin-gonic/gin|labstack/echo|gofiber/fiber|go-chi/chi|gorilla/mux|pocketbase");
  private static final Pattern PERHAPS_SERVER = Pattern.compile("\\.(?:Run|Start|Execute)\\w*\\(");
  private static final Pattern BOT =
      Pattern.compile(
          "discordgo|disgo|arikawa|telebot|telegram|slack-go|whatsmeow|gotd/td|cron|asynq|sarama");

  @Override
  public boolean recognize(SourceFiles files) {
    // Sites of Hugo name their themes in a go.mod.
    return files.has("go.mod") && !HugoRules.isSite(files)
        || files.has("go.work")
        || files.atTop().anyMatch(name -> name.endsWith(".go") && !name.endsWith("_test.go"));
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest asked) {
    var request = Commands.withoutCompiling(asked);
    var packages = GoPackages.of(files);
    var steps = new ArrayList<Step>();
    var packageManager = install(files, steps);
    var notes = new ArrayList<String>();
    var command =
        request
            .command()
            .map(given -> startedBy(given, files, packages, request, steps))
            .orElseGet(() -> usual(packages, request, steps, notes));
    String main = main(packages, request).orElse("");
    var listening = Listening.in(files, sourcesOf(main, packages), PORT);
    notes.addAll(listening.notes());
    return new BuildPlan(
        Language.GO,
        Optional.of(Versions.notOlder(Language.GO, request.version())),
        packageManager,
        steps,
        List.of(
            listens(files, sourcesOf(main, packages))
                ? Process.web(command)
                : Process.worker(command)),
        Optional.empty(),
        Map.of(),
        listening.port(),
        Optional.empty(),
        notes);
  }

  private static Optional<Found<String>> install(SourceFiles files, List<Step> steps) {
    if (files.has("vendor/modules.txt")) {
      return Optional.empty();
    }
    if (!files.has("go.mod") && !files.has("go.work")) {
      steps.add(Step.install("go mod init app && go mod tidy", Found.DEFAULT));
      return Optional.of(new Found<>("go", Found.DEFAULT));
    }
    String from = files.first("go.mod", "go.work").orElseThrow();
    if (from.equals("go.mod") && !files.text("go.mod").orElse("").contains("require")) {
      return Optional.empty();
    }
    boolean sumsMissing = from.equals("go.mod") && !files.has("go.sum");
    steps.add(Step.install(sumsMissing ? "go mod tidy" : "go mod download", from));
    return Optional.of(new Found<>("go", from));
  }

  private static Found<String> usual(
      GoPackages packages, PlanRequest request, List<Step> steps, List<String> notes) {
    var ownBuild = request.buildCommand().filter(command -> !command.value().isBlank());
    if (ownBuild.isPresent()) {
      String build = ownBuild.get().value();
      steps.add(Step.build(build, ownBuild.get().from()));
      var output = OUTPUT.matcher(build);
      if (COMPILER.matcher(build).find() && output.find()) {
        String file = output.group(1);
        return new Found<>(file.contains("/") ? file : "./" + file, ownBuild.get().from());
      }
    }
    String main =
        main(packages, request)
            .orElseThrow(
                () ->
                    PlanRefused.noStart(
                        "No file of Go here has \"package main\" with a main function, so there is"
                            + " nothing to start. If the program is in another folder, set"
                            + " {DIRECTORY}."));
    if (!main.isEmpty() && packages.mains().size() > 1 && request.entry().isEmpty()) {
      notes.add(
          "The program in %s is started. There are others: %s."
              .formatted(
                  main, String.join(", ", packages.mains().subList(1, packages.mains().size()))));
    }
    String from = request.entry().map(Found::from).orElse(main.isEmpty() ? "go.mod" : main);
    steps.add(Step.build(build(PROGRAM, main), from));
    return new Found<>(PROGRAM, from);
  }

  /** Puts the programs where the command looks for them. */
  private static Found<String> startedBy(
      Found<String> command,
      SourceFiles files,
      GoPackages packages,
      PlanRequest request,
      List<Step> steps) {
    request.buildStep().ifPresent(steps::add);
    var ownBuild = request.buildCommand().map(Found::value);
    if (ownBuild.filter(build -> build.isBlank() || COMPILER.matcher(build).find()).isPresent()) {
      return command;
    }
    var run = RUN.matcher(command.value());
    if (run.find()) {
      // The compiler is not there any more when the program starts.
      String file = run.group(1).split("\\s")[0];
      steps.add(Step.build(build(PROGRAM, folder(file)), command.from()));
      return command.map(text -> run.replaceFirst(PROGRAM));
    }
    if (packages.mains().isEmpty()) {
      return command;
    }
    String main = main(packages, request).orElseThrow();
    var builds = new LinkedHashSet<String>();
    for (String program : Commands.missingPrograms(command.value(), files)) {
      String path = Commands.inFolder(program);
      String name = path.substring(path.lastIndexOf('/') + 1);
      String folder =
          program.contains("/") ? path.substring(0, path.length() - name.length()) : "/deps/bin/";
      var known =
          packages.mains().stream().filter(one -> packages.program(one).equals(name)).findFirst();
      if (known.isPresent() && !folder.isEmpty()) {
        // Other processes look for theirs in the same place.
        builds.add(build(folder, packages.mains().toArray(String[]::new)));
      } else if (known.isPresent()) {
        builds.add(build(name, known.get()));
      } else if (program.contains("/")) {
        builds.add(build(folder + name, main));
      }
    }
    if (builds.isEmpty()) {
      builds.add(build(PROGRAM, main));
    }
    builds.forEach(build -> steps.add(Step.build(build, command.from())));
    return command;
  }

  private static String build(String output, String... mains) {
    var command = new StringBuilder("go build -buildvcs=false -o ").append(output);
    for (String main : mains) {
      command.append(main.isEmpty() ? " ." : " ./" + main);
    }
    return command.toString();
  }

  private static Optional<String> main(GoPackages packages, PlanRequest request) {
    if (request.entry().isEmpty()) {
      return packages.mains().stream().findFirst();
    }
    String entry = folder(request.entry().get().value());
    if (packages.sources().stream().noneMatch(path -> folder(path).equals(entry))) {
      throw PlanRefused.noStart(
          "%s names %s, where there is no Go file. Programs are in: %s.",
          request.entry().get().from(),
          request.entry().get().value(),
          String.join(
              ", ", packages.mains().stream().map(one -> one.isEmpty() ? "." : one).toList()));
    }
    return Optional.of(entry);
  }

  /** Of a package, or of a file in it. */
  private static String folder(String path) {
    String plain = Commands.inFolder(path).replaceFirst("/+$", "");
    if (plain.endsWith(".go")) {
      return plain.substring(0, Math.max(0, plain.lastIndexOf('/')));
    }
    return plain.equals(".") ? "" : plain;
  }

  /** Those of the program first; those of other programs are left out. */
  private static List<String> sourcesOf(String main, GoPackages packages) {
    var own = packages.sources().stream().filter(path -> folder(path).equals(main)).toList();
    var all = new ArrayList<>(own);
    packages.sources().stream()
        .filter(path -> !packages.mains().contains(folder(path)) && !folder(path).equals(main))
        .forEach(all::add);
    return all;
  }

  private static boolean listens(SourceFiles files, List<String> sources) {
    String dependencies = files.text("go.mod").orElse("");
    boolean perhaps = false;
    for (String path : sources) {
      String text = files.text(path).orElse("");
      if (SERVER.matcher(text).find()) {
        return true;
      }
      perhaps |= PERHAPS_SERVER.matcher(text).find();
    }
    return sources.isEmpty() || perhaps && !BOT.matcher(dependencies).find();
  }
}
