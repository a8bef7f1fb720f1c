package network.mandala.source.detect.python;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.Process;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;

/** Finds what starts a program. */
final class StartSearch {
  private static final List<String> NAMES =
      List.of(
          "main", "app", "server", "bot", "run", "start", "wsgi", "asgi", "api", "index", "worker");

  private static final String MAIN_OF_A_PACKAGE = "__main__.py";
  private static final Pattern ARQ = Pattern.compile("(?m)^class[ \\t]+WorkerSettings\\b");
  private static final Pattern DRAMATIQ = Pattern.compile("(?m)^@dramatiq\\.actor|^@actor");
  private static final List<String> STARTS =
      List.of("start", "serve", "server", "web", "run", "main", "run_crew", "kickoff");

  /** With these, a command wants to be told what to do. */
  private static final Set<String> TOOLS =
      Set.of("click", "typer", "fire", "argparse", "docopt", "cyclopts");

  private final SourceFiles all;
  private final PythonFiles files;

  /** Whether the program is installed, so that its commands are there. */
  private final boolean installed;

  StartSearch(SourceFiles all, boolean installed) {
    this.all = all;
    this.files = new PythonFiles(all);
    this.installed = installed;
  }

  Start byFiles() {
    var usual = usual();
    return LangGraph.start(all)
        .or(() -> Django.start(all, files))
        .or(() -> usual.stream().flatMap(path -> clear(mainOf(path, usual)).stream()).findFirst())
        .or(() -> elsewhere(usual))
        .or(this::worker)
        .or(() -> installed ? startOfScript(all, files) : Optional.empty())
        .or(() -> usual.stream().findFirst().map(this::plain))
        .or(this::single)
        .map(this::withWorker)
        .orElseThrow(this::nothing);
  }

  /** Tasks of a web application run beside it; without one they are the program. */
  private Start withWorker(Start start) {
    return findWorker(files)
        .filter(worker -> start.process().listens())
        .map(worker -> start.beside(List.of(worker)))
        .orElse(start);
  }

  private Optional<Start> worker() {
    return findWorker(files)
        .map(worker -> Start.of(worker.command(), worker.from()).withoutListening());
  }

  Start byCommand(Found<String> command) {
    return GivenCommand.start(command, files).building(Django.builds(all, files));
  }

  /** The start of a file that a person names. */
  Start byEntry(Found<String> entry) {
    String path = entry.value().startsWith("./") ? entry.value().substring(2) : entry.value();
    if (!all.has(path)) {
      throw PlanRefused.noStart("There is no %s, which %s names.%s", path, entry.from(), there());
    }
    return server(path).orElseGet(() -> plain(path));
  }

  private Set<String> usual() {
    var paths = new LinkedHashSet<String>();
    Stream<String> packages =
        files.paths().stream()
            .filter(path -> path.matches("(src/)?[^/]+/__(init|main)__\\.py"))
            .map(SourcePaths::folder);
    Stream.concat(Stream.of("", "src", "app", "api"), packages)
        .map(folder -> folder.isEmpty() ? "" : folder + "/")
        .forEach(
            folder -> {
              NAMES.stream()
                  .map(name -> folder + name + ".py")
                  .filter(all::has)
                  .forEach(paths::add);
              if (!folder.isEmpty() && all.has(folder + MAIN_OF_A_PACKAGE)) {
                paths.add(folder + MAIN_OF_A_PACKAGE);
              }
            });
    return paths;
  }

  /** The tools of an MCP server may be imported by another file than the one that makes it. */
  private String mainOf(String path, Set<String> usual) {
    return Stream.concat(
            usual.stream(),
            files.paths().stream().filter(other -> Mcp.runsServer(files.file(other))))
        .filter(other -> Mcp.needs(files.file(path), files.file(other), files))
        .findFirst()
        .orElse(path);
  }

  /** The start of a file that says by its content that it is the program. */
  private Optional<Start> clear(String path) {
    return server(path)
        .or(
            () ->
                Purpose.isBot(files.withImports(files.file(path))) && runs(files.file(path))
                    ? Optional.of(plain(path))
                    : Optional.empty());
  }

  private static boolean runs(PythonFile file) {
    return file.mainBlock().isPresent()
        || !file.calls("\\w+\\.(?:run\\w*|start\\w*|infinity_polling|polling)").isEmpty();
  }

  private Optional<Start> server(String path) {
    var file = files.file(path);
    var behind = files.withImports(file);
    // A web server cannot import what only runs as a program.
    var application =
        path.endsWith(MAIN_OF_A_PACKAGE)
            ? Optional.<Application>empty()
            : Application.in(file, files);
    var listening = Listening.of(behind);
    boolean bot = Purpose.isBot(List.of(file));
    if (bot
        && listening.isPresent()
        && application.map(one -> one.served() != Interface.ASGI).orElse(true)) {
      // The server is there for the host, and the file does the rest of the work.
      return Starting.byItself(file, files, listening.get());
    }
    if (application.isPresent()) {
      return listening
          .filter(one -> one.file() == file && !one.development())
          .filter(one -> one.readsPort() || !Starting.onlyServes(file, one))
          // The server that Flask brings is for trying only.
          .filter(
              one ->
                  application.get().served() != Interface.WSGI
                      || !one.call().name().equals("run")
                      || !Starting.onlyServes(file, one))
          .flatMap(one -> Starting.byItself(file, files, one))
          .or(() -> Optional.of(Served.start(application.get(), files)));
    }
    return Pages.start(file, files)
        .or(() -> Mcp.start(file, files))
        .or(
            () ->
                listening.flatMap(one -> Starting.byItself(file, files, one).or(() -> named(one))));
  }

  /** What a program serves on localhost only: uvicorn.run("app.main:app"). */
  private Optional<Start> named(Listening listening) {
    return Optional.of(listening.file())
        .filter(file -> !file.path().endsWith(MAIN_OF_A_PACKAGE))
        .flatMap(file -> Application.in(file, files))
        .or(
            () ->
                listening
                    .call()
                    .argument(0)
                    .map(text -> text.replaceAll("[\"']", "").split(":", 2)[0].replace('.', '/'))
                    .flatMap(
                        path ->
                            all.first(path + ".py", path + "/__init__.py", "src/" + path + ".py"))
                    .flatMap(path -> Application.in(files.file(path), files)))
        .map(application -> Served.start(application, files));
  }

  /** An application in a file with a name of its own. */
  private Optional<Start> elsewhere(Set<String> usual) {
    var starting =
        files.paths().stream()
            .filter(path -> !usual.contains(path) && !path.contains("pages/"))
            .filter(path -> server(path).isPresent())
            .filter(path -> !files.isImported(path))
            .toList();
    if (starting.isEmpty()) {
      return Optional.empty();
    }
    long depth = starting.getFirst().chars().filter(c -> c == '/').count();
    var top =
        starting.stream()
            .filter(path -> path.chars().filter(c -> c == '/').count() == depth)
            .toList();
    if (top.size() > 1) {
      throw PlanRefused.severalPrograms(
          "Several files could start the program: %s. Name one with {ENTRY}.",
          String.join(", ", top.subList(0, Math.min(top.size(), 5))));
    }
    return server(top.getFirst());
  }

  private Start plain(String path) {
    return classified(
        Start.of(Starting.command(path, files), path), files.withImports(files.file(path)));
  }

  /** Says whether it listens, which only its imports tell. */
  static Start classified(Start start, List<PythonFile> behind) {
    return switch (Purpose.of(behind)) {
      case SERVER -> listening(start, Listening.of(behind));
      case WORKER -> start.withoutListening();
      case TASK ->
          start
              .withoutListening()
              .noting(
                  "This program seems to do its task once and to end, and a program that ends is started"
                      + " again. Let it wait for requests, or run it by a schedule.");
    };
  }

  private static Start listening(Start start, Optional<Listening> listening) {
    return listening
        .map(
            one -> {
              var at = start.at(Starting.fixed(one.port(), one.file().path()));
              return one.canBeReached()
                  ? at
                  : at.noting(
                      one.file().path()
                          + " listens on localhost, which delays each start: let it listen on"
                          + " 0.0.0.0.");
            })
        .orElse(start);
  }

  private Optional<Start> single() {
    var top = files.paths().stream().filter(path -> path.indexOf('/') < 0).toList();
    return top.size() == 1 ? Optional.of(plain(top.getFirst())) : Optional.empty();
  }

  private PlanRefused nothing() {
    boolean notebooks =
        files.paths().isEmpty() && all.paths().stream().anyMatch(path -> path.endsWith(".ipynb"));
    return new PlanRefused(
        PlanRefused.Cause.NO_START,
        notebooks
            ? "There are only notebooks, which do not run as programs. Save the code of one as main.py,"
                + " or name a command with {COMMAND}."
            : "Nothing tells which file starts the program: there is no main.py, app.py, server.py, bot.py"
                + " or the like."
                + there()
                + " Name the file with {ENTRY}, or the whole command with {COMMAND}.");
  }

  private String there() {
    String names = files.paths().stream().limit(5).collect(Collectors.joining(", "));
    return names.isEmpty()
        ? " There is no Python file."
        : " There is " + names + (files.paths().size() > 5 ? " and more." : ".");
  }

  /** Finds the program that takes tasks from a queue, and starts it as its framework documents. */
  private static Optional<Process> findWorker(PythonFiles files) {
    return files.paths().stream()
        .flatMap(path -> workerIn(files.file(path), files).stream())
        .findFirst();
  }

  private static Optional<Process> workerIn(PythonFile file, PythonFiles files) {
    Optional<String> command = Optional.empty();
    if (file.imports("celery") && makesCelery(file)) {
      command = Optional.of("celery --app %s worker --loglevel INFO");
    } else if (file.imports("dramatiq") && DRAMATIQ.matcher(file.code()).find()) {
      command = Optional.of("dramatiq %s");
    } else if (ARQ.matcher(file.code()).find()) {
      command = Optional.of("arq %s.WorkerSettings");
    }
    return command.map(
        text -> {
          var module = files.module(file.path());
          String line = text.formatted(module.name());
          return Process.worker(new Found<>(Served.inRoot(module.root(), line), file.path()));
        });
  }

  private static boolean makesCelery(PythonFile file) {
    return file.values().values().stream()
        .flatMap(value -> value.call().stream())
        .map(Call::name)
        .anyMatch(List.of("Celery")::contains);
  }

  /**
   * Returns the command of pyproject.toml that starts the program, if it is clear which one does.
   */
  private static Optional<Start> startOfScript(SourceFiles all, PythonFiles files) {
    JsonNode project = Toml.read(all, "pyproject.toml");
    Map<String, String> scripts = new LinkedHashMap<>();
    for (var table : List.of("/project/scripts", "/tool/poetry/scripts")) {
      project.at(table).forEachEntry((name, target) -> scripts.put(name, target.asText()));
    }
    Optional<String> name =
        scripts.size() == 1
            ? scripts.keySet().stream().findFirst()
            : STARTS.stream().filter(scripts::containsKey).findFirst();
    return name.flatMap(
        found -> {
          var file = fileOfScript(scripts.get(found), files);
          var behind = file.map(files::withImports).orElse(List.of());
          boolean listens = Listening.of(behind).isPresent();
          boolean tool = behind.stream().anyMatch(one -> one.importsAny(TOOLS));
          return file.isEmpty() || tool && !listens
              ? Optional.empty()
              : Optional.of(classified(Start.of(found, "pyproject.toml"), behind));
        });
  }

  private static Optional<PythonFile> fileOfScript(String target, PythonFiles files) {
    String path = target.split(":", 2)[0].strip().replace('.', '/');
    return Stream.of("", "src/")
        .flatMap(root -> Stream.of(root + path + ".py", root + path + "/__init__.py"))
        .filter(files::has)
        .map(files::file)
        .findFirst();
  }
}
