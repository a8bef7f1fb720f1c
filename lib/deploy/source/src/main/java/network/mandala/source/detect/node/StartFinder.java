package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Site;
import network.mandala.source.SourceFiles;

/** Finds what starts a program: the first that says so wins. */
record StartFinder(Project project, PlanRequest request, Optional<Production> framework) {
  private static final List<String> IN_PRODUCTION =
      List.of("start:prod", "start:production", "serve:prod", "production", "prod");

  Outcome find() {
    var check = new StartCheck(project, framework);
    var found = search();
    return request.command().isPresent()
        ? found
        : new Outcome(found.start().map(check::check), found.site());
  }

  private Outcome search() {
    if (request.command().isPresent()) {
      return siteOfCaddy(request.command().get(), project.files())
          .map(Outcome::site)
          .orElseGet(() -> Outcome.program(new Start(request.command().get())));
    }
    if (request.entry().isPresent()) {
      return Outcome.program(file(request.entry().get()));
    }
    return fromScripts()
        .or(this::fromFramework)
        .or(() -> madeByBuild().filter(found -> hasOwnFolder()).map(Outcome::program))
        .or(() -> StartFile.usual(project).map(this::file).map(Outcome::program))
        .or(() -> StartFile.only(project.files()).map(this::file).map(Outcome::program))
        .or(() -> madeByBuild().map(Outcome::program))
        .or(() -> scripts("server", "serve", "dev").filter(StartFinder::runsFile).findFirst())
        .orElseThrow(this::refused);
  }

  private Optional<Outcome> fromScripts() {
    var scripts = new Scripts(project);
    var start = scripts.start("start").filter(found -> !isReplaced(found));
    if (start.isPresent() && !start.get().forDevelopers()) {
      return start.map(StartFinder::outcome);
    }
    String[] others =
        Stream.concat(
                IN_PRODUCTION.stream(),
                project.json().scripts().stream().filter(name -> name.startsWith("serve:ssr")))
            .toArray(String[]::new);
    return scripts(others).findFirst().or(() -> start.map(StartFinder::outcome));
  }

  private Stream<Outcome> scripts(String... names) {
    var scripts = new Scripts(project);
    return Stream.of(names)
        .flatMap(name -> scripts.start(name).stream())
        .filter(found -> !isReplaced(found))
        .map(StartFinder::outcome);
  }

  /** Other scripts than those for the start may do anything. */
  private static boolean runsFile(Outcome outcome) {
    return outcome
        .start()
        .map(start -> new CommandLine(start.command().value()))
        .filter(line -> line.program().matches("node|tsx|ts-node|bun"))
        .isPresent();
  }

  private boolean isReplaced(Start start) {
    return framework.filter(known -> start.command().value().matches(known.replaces())).isPresent();
  }

  private static Outcome outcome(Start start) {
    return siteOfStaticServer(start.command())
        .map(Outcome::site)
        .orElseGet(() -> Outcome.program(start));
  }

  private Optional<Outcome> fromFramework() {
    if (framework.isEmpty()) {
      return Optional.empty();
    }
    var known = framework.get();
    if (known.problem().isPresent()) {
      throw new PlanRefused(PlanRefused.Cause.NO_START, known.problem().get());
    }
    if (known.site().isPresent()) {
      // Many servers have a tool for pages beside them.
      var server =
          Servers.hasFramework(project)
              ? StartFile.listening(project)
              : Optional.<Found<String>>empty();
      return server.map(this::file).map(Outcome::program).or(() -> known.site().map(Outcome::site));
    }
    return known.command().map(Start::new).map(Outcome::program);
  }

  private Start file(Found<String> file) {
    return new Start(file.map(name -> FileRunner.command(project, name)));
  }

  /** Whether main is where a build would put it: many name a file at the top that never was. */
  private boolean hasOwnFolder() {
    return StartFile.main(project).isEmpty()
        && project
            .json()
            .text("main")
            .filter(file -> SourceText.normalize(file).contains("/"))
            .isPresent();
  }

  private Optional<Start> madeByBuild() {
    return project
        .json()
        .text("main")
        .filter(file -> project.json().script("build").isPresent())
        .map(file -> file(new Found<>(SourceText.normalize(file), PackageJson.NAME)));
  }

  private PlanRefused refused() {
    String missing = "there is no index.js, server.js, app.js or main.js.";
    String looked =
        project
            .json()
            .text("main")
            .map(
                main ->
                    "package.json names \"%s\" as main, which is not there, and ".formatted(main))
            .orElse("package.json has no start script and no main, and ")
            .concat(missing);
    return PlanRefused.noStart(
        "%s Say what starts the program with {COMMAND}, or name its file with {ENTRY}.", looked);
  }

  /**
   * Returns the site of a command that only serves the files of a folder, since a web server does
   * that here.
   */
  private static Optional<Site> siteOfStaticServer(Found<String> command) {
    var line = new CommandLine(command.value());
    if (!line.isSimple()
        || !line.program().matches("serve|http-server|sirv|sirv-cli|static-server")) {
      return Optional.empty();
    }
    var words = line.invocation();
    String folder = "";
    for (int i = 1; i < words.size(); i++) {
      boolean isValue = words.get(i - 1).matches("-[lpac]|--(listen|port|config|host|cors)");
      if (!isValue && !words.get(i).startsWith("-")) {
        folder = words.get(i);
      }
    }
    return Optional.of(
        new Site(
            SourceText.normalize(folder),
            line.has("-s", "--single", "-sL", "--spa"),
            command.from()));
  }

  /** Caddy, which Nixpacks installs, if it only shows a folder. */
  private static Optional<Site> siteOfCaddy(Found<String> command, SourceFiles files) {
    var settings = command.value() + "\n" + files.text("Caddyfile").orElse("");
    if (!command.value().matches("(exec )?caddy (file-server|run)\\b.*")
        || settings.contains("reverse_proxy")) {
      return Optional.empty();
    }
    var root =
        Pattern.compile("(?m)(?:--root[ =]|^\\s*root (?:\\* )?)(?:/app/)?(\\S+)").matcher(settings);
    return Optional.of(
        new Site(
            root.find() ? SourceText.normalize(root.group(1)) : "",
            settings.contains("try_files"),
            command.from()));
  }
}
