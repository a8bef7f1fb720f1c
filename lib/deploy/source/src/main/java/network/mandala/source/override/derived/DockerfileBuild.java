package network.mandala.source.override.derived;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.Notice;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.Process;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.DockerfileFacts;
import network.mandala.source.detect.Migrations;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.build.DockerfilePlan;
import network.mandala.source.detect.host.CommandLine;
import network.mandala.source.detect.host.HostFacts;
import network.mandala.source.detect.host.HostFiles;
import network.mandala.source.override.stated.Application;
import network.mandala.text.ShellWords;

/** Plans a service that a Dockerfile builds. */
record DockerfileBuild(Application application, ServiceFacts service, DatabaseServer database) {
  private static final String FLY = "fly.toml";

  /** Such a command fails at Fly, and has always had a shell here. */
  private static final Pattern NEEDS_SHELL = Pattern.compile("^\\w+=|^[^'\"]*[$&|;<>]");

  /**
   * @param path from the top of the source
   */
  PlannedBuild plan(Found<String> path) {
    var directory = service.directory().value();
    var prefix = directory.isEmpty() ? "" : directory + "/";
    if (!application.files().has(path.value()) || !path.value().startsWith(prefix)) {
      throw PlanRefused.invalid(
          "The Dockerfile %s of %s is not in its build context: move it there, or name another with {DOCKERFILE}.",
          path.value(), service.agent());
    }
    var files = application.files().in(directory);
    var text = application.text(path.value());
    var built =
        service.with(
            edit -> {
              edit.dockerfile = path;
              edit.buildCommand = Found.byDefault("");
              edit.buildPlan =
                  DockerfilePlan.of(
                      files, path.value().substring(prefix.length()), service.target().value());
              edit.buildVariables.keySet().removeIf(name -> !text.contains(name));
            });
    var dockerfile = DockerfileFacts.of(application, built);
    var notices = new ArrayList<Notice>();
    if (dockerfile.copies(".env")) {
      notices.add(
          Notice.note(
              path.value()
                  + " copies .env, which a folder's push leaves out unless .mandalaignore has the line !.env"));
    }
    if (service.isProcess() && service.command().from().equals(FLY)) {
      return new PlannedBuild(built.with(DockerfileBuild::keepEntrypoint), List.of(), notices);
    }
    if (service.isProcess() || !application.readsFiles()) {
      return new PlannedBuild(built, List.of(), notices);
    }
    var host = service.name().isEmpty() ? HostFiles.apart(files) : HostFacts.NONE;
    var processes = processes(host, DockerfilePlan.command(text).orElse(""));
    return new PlannedBuild(
        withMigration(built.join(saidBy(host, processes, dockerfile)), dockerfile),
        processes.stream().skip(1).toList(),
        notices);
  }

  /**
   * A Procfile is written for another image, so it counts only where the Dockerfile starts nothing.
   */
  private static List<Process> processes(HostFacts host, String start) {
    return host.processes().stream()
        .filter(
            process ->
                process.from().matches("fly.toml|railway\\..*|heroku.yml")
                    || start.matches("(/bin/)?(ba)?sh|"))
        .toList();
  }

  private static ServiceFacts saidBy(
      HostFacts host, List<Process> processes, DockerfileFacts dockerfile) {
    var said = new ServiceFacts.Builder("");
    if (!processes.isEmpty()) {
      var first = processes.getFirst();
      said.command = Found.read(first.command(), first.from());
      said.worker = said.command.with(!first.listens());
      if (first.from().equals(FLY)) {
        keepEntrypoint(said);
      }
    }
    host.port()
        .filter(port -> !processes.isEmpty() || port.from().equals("fly.toml"))
        .ifPresent(said::listen);
    host.healthCheck().ifPresent(check -> said.healthCheck = check);
    host.release()
        .ifPresent(
            release ->
                said.release =
                    release.from().equals(FLY)
                        ? release.map(line -> afterEntrypoint(dockerfile, line))
                        : release);
    return said.build();
  }

  /** Fly replaces only CMD, and uses no shell. */
  private static void keepEntrypoint(ServiceFacts.Builder service) {
    if (!NEEDS_SHELL.matcher(service.command.value()).find()) {
      service.arguments = service.command.map(ShellWords::split);
      service.command = Found.byDefault("");
    }
  }

  private static String afterEntrypoint(DockerfileFacts dockerfile, String command) {
    var entrypoint = dockerfile.image().entrypoint();
    return entrypoint.isEmpty() || entrypoint.contains("-c") || NEEDS_SHELL.matcher(command).find()
        ? command
        : CommandLine.quoted(entrypoint) + " " + command;
  }

  private ServiceFacts withMigration(ServiceFacts built, DockerfileFacts dockerfile) {
    if (database == DatabaseServer.UNKNOWN
        || !built.release().value().isEmpty()
        || !built.commandLine().value().isEmpty()
        || !dockerfile.mentions("alembic.ini")) {
      return built;
    }
    var beside = application.files().in(SourcePaths.resolve(built.dockerfile().value(), ".."));
    return Migrations.find(beside, Language.DOCKER, dockerfile.image().start())
        .map(migration -> built.with(edit -> edit.release = migration))
        .orElse(built);
  }
}
