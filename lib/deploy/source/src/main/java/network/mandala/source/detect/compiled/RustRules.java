package network.mandala.source.detect.compiled;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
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
import network.mandala.source.detect.compiled.RustPrograms.RustProgram;
import network.mandala.source.detect.host.CommandLine;

/** Programs in Rust. */
public final class RustRules implements LanguageRules {
  private static final String MANIFEST = "Cargo.toml";

  /**
   * Outside of the program's folder: it is larger than all the rest, and only the build needs it.
   */
  private static final String TARGET = "/tools/target";

  private static final Pattern RUN =
      Pattern.compile(
          "\\bcargo\\s+run\\b((?:\\s+(?:--(?:bin|package|features|manifest-path)|-p)[ =]\\S+"
              + "|\\s+(?:--\\w[\\w-]*|-[rqv]+)(?=\\s|$))*)(?:\\s+--(?=\\s|$))?");
  private static final Pattern CHOSEN = Pattern.compile("(?:--bin|--package|-p)[ =](\\S+)");
  private static final Pattern PORT =
      Pattern.compile(
          "(?:[\"(]|\\[)\\s*(?:localhost|127\\.0\\.0\\.1|0\\.0\\.0\\.0|\\[::\\]|127, ?0, ?0, ?1"
              + "|0, ?0, ?0, ?0)\\]?\"?(?::|,\\s*)(\\d{2,5})\\b");
  private static final Pattern WEB_LIBRARY =
      Pattern.compile(
          "(?m)^\\s*\"?(?:axum|actix-web|rocket|warp|hyper|tide|salvo|poem|tonic|gotham|tiny_http"
              + "|rouille|viz|leptos_axum|leptos_actix|ntex|loco-rs)\\b");
  private static final Pattern BOT_LIBRARY =
      Pattern.compile(
          "(?m)^\\s*\"?(?:serenity|poise|twilight-gateway|teloxide|frankenstein|irc)\\b");

  @Override
  public boolean recognize(SourceFiles files) {
    return files.has(MANIFEST);
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest asked) {
    var request = Commands.withoutCompiling(asked);
    var programs = RustPrograms.of(files);
    var steps = new ArrayList<Step>();
    var notes = new ArrayList<String>();
    steps.add(Step.install("cargo fetch", files.first("Cargo.lock").orElse(MANIFEST)));
    var ownBuild = request.buildCommand();
    ownBuild
        .filter(build -> !build.value().isBlank())
        .ifPresent(build -> steps.add(Step.build(withTarget(build.value()), build.from())));
    Found<String> command;
    Optional<RustProgram> program = chosen(programs, request);
    if (request.command().isPresent()) {
      command = startedBy(request.command().get(), files, programs, program, steps);
    } else {
      var main = program.orElseThrow(RustRules::nothingToStart);
      if (!programs.chosen() && request.entry().isEmpty()) {
        notes.add(
            "The program %s is started. There are others: %s."
                .formatted(main.name(), others(programs, main)));
      }
      steps.add(Step.build(build("/deps/bin/", main), MANIFEST));
      command = new Found<>("/deps/bin/" + main.name(), MANIFEST);
    }
    String folder = program.map(RustProgram::folder).orElse("");
    String dependencies =
        files.text(MANIFEST).orElse("") + files.in(folder).text(MANIFEST).orElse("");
    var environment = Map.<String, String>of();
    if (dependencies.contains("rocket")) {
      environment = Map.of("ROCKET_ADDRESS", "0.0.0.0");
      command = command.map(RustRules::withRocketPort);
    }
    var sources =
        files.paths().stream()
            .filter(
                path -> path.endsWith(".rs") && !path.matches("(.*/)?(tests|examples|benches)/.*"))
            .toList();
    var listening = Listening.in(files, sources, PORT);
    notes.addAll(listening.notes());
    boolean listens =
        WEB_LIBRARY.matcher(dependencies).find()
            || listening.port().isPresent()
            || !BOT_LIBRARY.matcher(dependencies).find();
    return new BuildPlan(
        Language.RUST,
        Optional.of(Versions.notOlder(Language.RUST, request.version())),
        Optional.of(new Found<>("cargo", MANIFEST)),
        steps,
        List.of(listens ? Process.web(command) : Process.worker(command)),
        Optional.empty(),
        environment,
        dependencies.contains("rocket") ? Optional.empty() : listening.port(),
        Optional.empty(),
        notes);
  }

  /** A lock file that is slightly out of step is mended by this, where --locked would end it. */
  private static String build(String folder, RustProgram program) {
    String crate = program.folder().isEmpty() ? "" : " --package " + program.crate();
    return "cargo build --release --target-dir %s%s --bin %s && mkdir -p %s && cp %s/release/%s %s"
        .formatted(TARGET, crate, program.name(), folder, TARGET, program.name(), folder);
  }

  private static String withTarget(String command) {
    return "export CARGO_TARGET_DIR=" + TARGET + "\n" + command;
  }

  private static String withRocketPort(String command) {
    return command.contains("ROCKET_PORT")
        ? command
        : CommandLine.before("export ROCKET_PORT=$PORT", command);
  }

  private static Optional<RustProgram> chosen(RustPrograms programs, PlanRequest request) {
    if (request.entry().isEmpty()) {
      return programs.all().stream().findFirst();
    }
    String entry = request.entry().get().value();
    String name =
        entry
            .replaceFirst("^\\./", "")
            .replaceFirst("/+$", "")
            .replaceFirst("^(?:.*/)?src/bin/([^/.]+)(?:/main)?\\.rs$", "$1")
            .replaceFirst("/src/main\\.rs$", "");
    return programs
        .named(name)
        .or(
            () ->
                name.equals("src/main.rs") ? programs.all().stream().findFirst() : Optional.empty())
        .or(
            () -> {
              throw PlanRefused.noStart(
                  "%s names %s, which Cargo.toml does not know. Programs are: %s.",
                  request.entry().get().from(), entry, others(programs, null));
            });
  }

  /** Puts the programs where the command looks for them. */
  private static Found<String> startedBy(
      Found<String> command,
      SourceFiles files,
      RustPrograms programs,
      Optional<RustProgram> usual,
      List<Step> steps) {
    var run = RUN.matcher(command.value());
    if (run.find()) {
      // The compiler is not there any more when the program starts.
      var choice = CHOSEN.matcher(run.group(1));
      var program =
          (choice.find() ? programs.named(choice.group(1)) : usual)
              .orElseThrow(RustRules::nothingToStart);
      steps.add(Step.build(build("/deps/bin/", program), command.from()));
      return command.map(
          text -> run.replaceFirst(Matcher.quoteReplacement("/deps/bin/" + program.name())));
    }
    var builds = new LinkedHashSet<String>();
    for (String word : Commands.missingPrograms(command.value(), files)) {
      String name = word.substring(word.lastIndexOf('/') + 1);
      String folder =
          word.contains("/") ? word.substring(0, word.lastIndexOf('/') + 1) : "/deps/bin/";
      programs.all().stream()
          .filter(one -> one.name().equals(name))
          .findFirst()
          .ifPresent(program -> builds.add(build(folder, program)));
    }
    if (builds.isEmpty() && usual.isPresent()) {
      builds.add(build("/deps/bin/", usual.get()));
    }
    builds.forEach(build -> steps.add(Step.build(build, command.from())));
    return command;
  }

  private static String others(RustPrograms programs, RustProgram main) {
    return String.join(
        ", ", programs.all().stream().filter(one -> one != main).map(RustProgram::name).toList());
  }

  private static PlanRefused nothingToStart() {
    return PlanRefused.noStart(
        "Cargo.toml describes a library: there is no src/main.rs, src/bin or [[bin]] to start. If"
            + " the program is in another folder, set {DIRECTORY}.");
  }
}
