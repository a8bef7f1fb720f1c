package network.mandala.source.override.derived;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.Notice;
import network.mandala.plan.Origin;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Migrations;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.build.BuildPlanner;
import network.mandala.source.detect.build.Neighbors;
import network.mandala.source.detect.compiled.PhpRules;
import network.mandala.source.detect.host.CommandLine;
import network.mandala.source.detect.host.HostFiles;
import network.mandala.source.override.stated.Application;

/** Plans a service that the rules of its language build. */
record LanguageBuild(
    Application application,
    Constraints constraints,
    ServiceFacts service,
    DatabaseServer database) {

  PlannedBuild plan(PlanRequest asked) {
    var command =
        asked.command().isPresent() || asked.entry().isPresent()
            ? Found.byDefault("")
            : service.commandLine();
    if (command.value().startsWith("-") && !constraints.served()) {
      throw PlanRefused.invalid(
          "The command of %s in %s has only options for an image's entrypoint, and this build has none. Give the program with its options in %s.",
          service.agent(), command.from(), service.isMain() ? "{COMMAND}" : "mandala-app.yaml");
    }
    var request = request(asked, command);
    var notices = new ArrayList<Notice>();
    var planned =
        service.with(
            edit -> {
              edit.command = command;
              edit.entrypoint = Found.byDefault(List.of());
              edit.arguments = Found.byDefault(List.of());
              edit.target = Found.byDefault("");
              edit.buildCommand = asked.buildCommand().orElse(service.buildCommand());
              edit.buildPlan = build(request);
              addRelease(edit, request, notices);
              if (edit.buildPlan.language() == Language.BUILDPACKS && asked.builder().isEmpty()) {
                usePhpBuilder(edit, notices);
              }
              if (service.isPublished()
                  && !service.isWorker()
                  && !service.healthCheck().wasSaid()) {
                edit.buildPlan.healthCheck().ifPresent(check -> edit.healthCheck = check);
              }
            });
    return new PlannedBuild(
        planned, planned.buildPlan().processes().stream().skip(1).toList(), notices);
  }

  private PlanRequest request(PlanRequest asked, Found<String> command) {
    var from = "the service " + service.name();
    var request =
        command.value().isEmpty()
            ? asked
            : asked.withCommand(
                command.value(), command.origin() == Origin.STATED ? command.from() : from);
    return request.buildCommand().isEmpty() && !service.buildCommand().value().isEmpty()
        ? request.withBuildCommand(service.buildCommand().value(), from)
        : request;
  }

  private BuildPlan build(PlanRequest request) {
    return BuildPlanner.plan(application.files(), service.directory().value(), request);
  }

  private SourceFiles files() {
    return application.filesOf(service);
  }

  /** The build is planned again with it, so that its tools stay installed. */
  private void addRelease(ServiceFacts.Builder edit, PlanRequest request, List<Notice> notices) {
    if (service.release().value().isEmpty()
        && application.readsFiles()
        && !service.isProcess()
        && !service.isWorker()) {
      migration(edit.buildPlan).ifPresent(found -> placeMigration(edit, found, request, notices));
    }
    var release = edit.release.value().isEmpty() ? edit.beforeStart.value() : edit.release.value();
    if (!release.isEmpty()) {
      edit.buildPlan = build(request.withRelease(release));
    }
  }

  /**
   * Without a database server, the data may be in the pod's own files, so the migration runs there.
   */
  private void placeMigration(
      ServiceFacts.Builder edit,
      Found<String> migration,
      PlanRequest request,
      List<Notice> notices) {
    if (database == DatabaseServer.KNOWN) {
      edit.release = migration;
    } else if (HostFiles.apart(files()).release().isPresent()) {
      // The build plan puts it before the start command.
      return;
    } else if (request.command().isPresent()) {
      notices.add(
          Notice.note("Left out: the migration '%s'. Run it with {RELEASE}.", migration.value()));
    } else {
      notices.add(
          Notice.note(
              "No database server is known, so each pod runs '%s' before it starts. {RELEASE} changes that.",
              migration.value()));
      edit.beforeStart = migration;
    }
  }

  private Optional<Found<String>> migration(BuildPlan plan) {
    if (plan.processes().isEmpty()) {
      return Optional.empty();
    }
    var files = files();
    return HostFiles.apart(files)
        .release()
        .or(() -> Migrations.find(files, plan.language(), plan.processes().getFirst().command()))
        .or(
            () ->
                files
                    .first("manage.py")
                    .filter(
                        _ -> database == DatabaseServer.KNOWN && plan.language() == Language.PYTHON)
                    .map(file -> Found.guessed("python manage.py migrate --noinput", file)))
        .map(found -> found.map(this::fromTheTop));
  }

  private String fromTheTop(String command) {
    var directory = service.directory().value();
    return Neighbors.areNeeded(application.files(), directory)
        ? "(cd %s && %s)".formatted(CommandLine.quoted(List.of(directory)), command)
        : command;
  }

  private void usePhpBuilder(ServiceFacts.Builder edit, List<Notice> notices) {
    var builder = edit.buildPlan.packageManager().orElseThrow();
    notices.add(
        Notice.note(
            "PHP with packages is built by %s. {BUILDER} names another builder.", builder.value()));
    PhpRules.commandAtBuilder(files())
        .filter(_ -> edit.command.value().isEmpty())
        .ifPresent(command -> edit.command = Found.guessed(command, builder.from()));
  }
}
