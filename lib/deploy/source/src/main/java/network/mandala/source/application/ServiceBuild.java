package network.mandala.source.application;

import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.http.Json;
import network.mandala.plan.ApplicationChoice;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.source.compiled.PhpRules;
import network.mandala.source.host.CommandLine;
import network.mandala.source.host.HostFacts;
import network.mandala.source.host.HostFiles;
import network.mandala.source.plan.BuildPlanner;
import network.mandala.source.plan.DockerfilePlan;
import network.mandala.source.plan.Neighbors;

/** Plans how one service is built and started, and writes that into its spec. */
record ServiceBuild(Application application, Service service, PlanRequest asked) {
  private static final int MOST_PORTS = 10;

  /** Celery's dashboard ignores PORT. */
  private static final int FLOWER_PORT = 5555;

  static boolean copies(String dockerfile, String file) {
    return Pattern.compile(
            "(?im)^[ \\t]*(COPY|ADD)(?!.*--from).*\\s(\\./)?" + Pattern.quote(file) + "[ \\t]+\\S")
        .matcher(dockerfile)
        .find();
  }

  /** Returns the further processes of its program. */
  List<Process> plan(boolean hasDatabase) {
    var others = List.<Process>of();
    if (!service.isBuilt()) {
      service.spec.putObject("source").put("image", service.image);
    } else {
      if (!service.directory.isEmpty() && !application.files.hasFolder(service.directory)) {
        throw Application.refusal(
            "There is no folder %s, which %s is built from.", service.directory, service.agent);
      }
      var file =
          Optional.of(service.dockerfile)
              .filter(named -> !named.isEmpty())
              .or(
                  () ->
                      application.files.first(Application.resolve(service.directory, "Dockerfile")))
              .filter(_ -> asked.allowsDockerfile());
      others = file.isPresent() ? byDockerfile(file.get(), hasDatabase) : byLanguage(hasDatabase);
      service.spec.put("runtime", service.build.language().word());
      build("directory", service.directory);
    }
    var stages =
        (service.build != null && service.build.language() == Language.DOCKER
                ? application.files.text(service.dockerfile).orElse("")
                : "")
            .split("(?im)^[ \\t]*FROM\\b", -1);
    Volumes.plan(application, service, stages[stages.length - 1]);
    start();
    ports();
    return others;
  }

  private List<Process> byDockerfile(String path, boolean hasDatabase) {
    var prefix = service.directory.isEmpty() ? "" : service.directory + "/";
    if (!application.files.has(path) || !path.startsWith(prefix)) {
      throw Application.refusal(
          "The Dockerfile %s of %s is not in its build context: move it there, or name another with {DOCKERFILE}.",
          path, service.agent);
    }
    service.dockerfile = path;
    var files = application.files.in(service.directory);
    var file = path.substring(prefix.length());
    var text = files.text(file).orElse("");
    service.build = DockerfilePlan.of(files, file);
    build("dockerfile", file.equals("Dockerfile") ? "" : file);
    service.buildVariables.removeIf(name -> !text.contains(name));
    if (copies(text, ".env")) {
      application.note(
          "%s copies .env, which a folder's push leaves out unless .mandalaignore has the line !.env",
          path);
    }
    if (service.process || !readsFiles()) {
      return List.of();
    }
    var start = DockerfilePlan.command(text).orElse("");
    var others =
        service.name.isEmpty() ? fromHosts(HostFiles.apart(files), start) : List.<Process>of();
    if (hasDatabase
        && service.release.isEmpty()
        && service.commandLine().isEmpty()
        && text.contains("alembic.ini")) {
      service.release =
          Migrations.find(
                  application.files.in(Application.resolve(path, "..")), Language.DOCKER, start)
              .orElse("");
    }
    return others;
  }

  /**
   * A Procfile is written for another image, so it counts only where the Dockerfile starts nothing.
   */
  private List<Process> fromHosts(HostFacts host, String start) {
    var processes =
        host.processes().stream()
            .filter(
                process ->
                    process.from().matches("fly.toml|railway\\..*|heroku.yml")
                        || start.matches("(/bin/)?(ba)?sh|"))
            .toList();
    if (!processes.isEmpty()) {
      service.command = processes.getFirst().command();
      service.worker = !processes.getFirst().listens();
    }
    host.port()
        .filter(port -> !processes.isEmpty() || port.from().equals("fly.toml"))
        .ifPresent(port -> service.ports.add(port.value()));
    host.healthCheck()
        .ifPresent(check -> service.spec.putObject("healthCheck").put("path", check.value()));
    host.release()
        .filter(_ -> service.release.isEmpty())
        .ifPresent(release -> service.release = release.value());
    return processes.stream().skip(1).toList();
  }

  private List<Process> byLanguage(boolean hasDatabase) {
    service.command =
        asked.command().isPresent() || asked.entry().isPresent() ? "" : service.commandLine();
    service.entrypoint = List.of();
    service.arguments = List.of();
    service.spec.remove("build");
    var request =
        service.command.isEmpty()
            ? asked
            : asked.withCommand(service.command, "the service " + service.name);
    if (request.buildCommand().isEmpty() && !service.buildCommand.isEmpty()) {
      request = request.withBuildCommand(service.buildCommand, "the service " + service.name);
    }
    service.build = BuildPlanner.plan(application.files, service.directory, request);
    var release =
        service.release.isEmpty() && readsFiles() && !service.process && !service.worker
            ? findRelease(hasDatabase, request)
            : service.release;
    if (!release.isEmpty()) {
      service.build =
          BuildPlanner.plan(application.files, service.directory, request.withRelease(release));
    }
    var plan = service.build;
    if (plan.language() == Language.BUILDPACKS && asked.builder().isEmpty()) {
      application.note(
          "PHP with packages is built by %s. {BUILDER} names another builder.",
          plan.packageManager().orElseThrow().value());
      PhpRules.commandAtBuilder(application.files.in(service.directory))
          .filter(_ -> service.command.isEmpty())
          .ifPresent(command -> service.command = command);
    }
    request.buildCommand().ifPresent(command -> build("command", command.value()));
    plan.version().ifPresent(version -> build("runtimeVersion", version.value()));
    plan.packageManager()
        .filter(_ -> plan.language() == Language.BUILDPACKS)
        .ifPresent(builder -> build("builder", builder.value()));
    plan.healthCheck()
        .filter(_ -> service.published && !service.worker)
        .ifPresent(
            check ->
                service.spec.putIfAbsent("healthCheck", Json.object().put("path", check.value())));
    return plan.processes().stream().skip(1).toList();
  }

  /**
   * Without a database server, the data may be in the pod's own files, so the migration runs there.
   */
  private String findRelease(boolean hasDatabase, PlanRequest request) {
    var files = application.files.in(service.directory);
    var declared = HostFiles.apart(files).release().map(Found::value);
    var start = service.build.processes().stream().findFirst().map(Process::command);
    var found =
        start
            .flatMap(
                command ->
                    declared
                        .or(() -> Migrations.find(files, service.build.language(), command))
                        .or(
                            () ->
                                files
                                    .first("manage.py")
                                    .filter(
                                        _ ->
                                            hasDatabase
                                                && service.build.language() == Language.PYTHON)
                                    .map(_ -> "python manage.py migrate --noinput")))
            .map(
                command ->
                    Neighbors.areNeeded(application.files, service.directory)
                        ? "(cd %s && %s)"
                            .formatted(CommandLine.quoted(List.of(service.directory)), command)
                        : command)
            .orElse("");
    if (hasDatabase) {
      service.release = found;
      return found;
    }
    if (found.isEmpty() || declared.isPresent()) {
      return "";
    }
    if (request.command().isPresent()) {
      application.note("Left out: the migration '%s'. Run it with {RELEASE}.", found);
      return "";
    }
    application.note(
        "No database server is known, so each pod runs '%s' before it starts. {RELEASE} changes that.",
        found);
    build("beforeStart", found);
    return found;
  }

  private void start() {
    if (!service.release.isEmpty()) {
      service.spec.put("releaseCommand", service.release);
    }
    if (asked.command().isPresent()) {
      return;
    }
    var shell =
        service.spec.path("runtime").asText().equals("buildpacks")
            ? List.of("/cnb/lifecycle/launcher", service.command)
            : List.of("/bin/sh", "-c", service.command);
    (service.command.isEmpty() ? service.entrypoint : shell)
        .forEach(word -> service.spec.withArrayProperty("command").add(forKubernetes(word)));
    service.arguments.forEach(
        word -> service.spec.withArrayProperty("args").add(forKubernetes(word)));
  }

  /** Kubernetes fills in $(NAME), and reads $$ as one dollar sign. */
  private static String forKubernetes(String word) {
    return word.replace("$$", "$$$$").replaceAll("\\$\\{\\{(\\w+)}}", "\\$($1)");
  }

  private void ports() {
    service.ports.removeIf(port -> port < 1 || port > 65_535);
    var plan = Optional.ofNullable(service.build);
    if (service.ports.isEmpty() && !service.worker) {
      CommandLine.port(service.commandLine())
          .or(
              () ->
                  Optional.of(FLOWER_PORT)
                      .filter(
                          _ ->
                              service.commandLine().matches("celery\\b(?!.*--port).* flower\\b.*")))
          .or(
              () ->
                  Optional.ofNullable(service.environment.get("PORT"))
                      .filter(port -> port.matches("[1-9]\\d{1,3}") && service.published)
                      .map(Integer::valueOf))
          .or(
              () ->
                  plan.filter(_ -> service.published || service.commandLine().isEmpty())
                      .flatMap(BuildPlan::port)
                      .map(Found::value))
          .ifPresent(service.ports::add);
      service.worker =
          plan.flatMap(found -> found.processes().stream().findFirst())
                  .filter(first -> !first.listens())
                  .isPresent()
              || (service.ports.isEmpty() && !service.published);
    }
    if (service.worker) {
      service.spec.putArray("ports");
      service.spec.remove("healthCheck");
      return;
    }
    service.ports.stream()
        .limit(MOST_PORTS)
        .forEach(port -> service.spec.withArrayProperty("ports").add(port));
    if (!service.published) {
      service.spec.put("visibility", "Private");
    }
  }

  private boolean readsFiles() {
    return !ApplicationChoice.NO_FILE.equals(application.given.choice().from());
  }

  private void build(String field, String value) {
    if (!value.isEmpty()) {
      service.spec.withObjectProperty("build").put(field, value);
    }
  }
}
