package network.mandala.source.override.derived;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.BuildMigration;
import network.mandala.source.detect.Constraints;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.Migrations;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.build.Dockerfile;
import network.mandala.source.detect.build.DockerfilePlan;
import network.mandala.source.detect.build.Neighbors;
import network.mandala.source.detect.description.HostSettings;
import network.mandala.source.detect.host.HostFiles;
import network.mandala.source.override.stated.Application;
import network.mandala.source.override.stated.MainService;
import network.mandala.source.override.stated.StatedBuild;
import network.mandala.source.override.stated.StatedServices;
import network.mandala.source.planfile.ServiceKey;

/** Plans how each service is built and started, and adds the main program's further processes. */
public record ServiceBuilds(Application application, Constraints constraints) {
  private static final List<String> BUILD_SCRIPTS = List.of("prebuild", "build", "postbuild");

  public Facts plan(Facts facts) {
    var result = facts.toBuilder();
    var main = facts.main();
    var database = DatabaseServer.of(application, facts);

    var request = StatedBuild.ofMain(application, main);
    var first = plan(main, request, database);
    result.notices.addAll(first.notices());
    if (facts.services().stream()
        .allMatch(service -> service.isMain() || service.role() == ServiceFacts.Role.ADDED)) {
      processes(first).stream()
          .filter(
              process ->
                  facts.services().stream()
                      .noneMatch(added -> !added.isMain() && added.name().equals(process.name())))
          .flatMap(
              process ->
                  StatedServices.apply(application, process(first.service(), process)).stream())
          .map(process -> StatedServices.publish(application, process))
          .forEach(
              process ->
                  result.services.add(MainService.named(application, process, result.services)));
    }
    MainService.requireFew(result.services);
    result.services.replaceAll(
        service -> {
          if (service.isMain()) {
            return first.service();
          }
          var inherited =
              service.isProcess()
                  ? request
                  : service.isBuiltLike(main) ? application.request() : PlanRequest.NONE;
          var planned =
              plan(
                  service,
                  StatedBuild.ofOther(application, service, forOthers(inherited)),
                  database);
          result.notices.addAll(planned.notices());
          return planned.service();
        });
    return result.build();
  }

  private PlannedBuild plan(ServiceFacts service, PlanRequest asked, DatabaseServer database) {
    if (!service.isBuilt()) {
      return new PlannedBuild(service, List.of(), List.of());
    }
    var directory = service.directory().value();
    if (!directory.isEmpty() && !application.files().hasFolder(directory)) {
      throw PlanRefused.invalid(
          "There is no folder %s, which %s is built from.", directory, service.agent());
    }
    if (service.publishedImage().wasSaid() && dockerfile(application, service, asked).isEmpty()) {
      var unknown = DockerfilePlan.of(application.files().in(directory), "Dockerfile");
      return new PlannedBuild(service.with(edit -> edit.buildPlan = unknown), List.of(), List.of());
    }
    return dockerfile(application, service, asked)
        .map(file -> new DockerfileBuild(application, service, database).plan(file))
        .orElseGet(
            () -> new LanguageBuild(application, constraints, service, database).plan(asked));
  }

  /** Empty if the rules of a language build the service. */
  static Optional<Found<String>> dockerfile(
      Application application, ServiceFacts service, PlanRequest asked) {
    return Optional.of(service.dockerfile())
        .filter(named -> !named.value().isEmpty())
        .or(
            () ->
                application
                    .files()
                    .first(SourcePaths.resolve(service.directory().value(), "Dockerfile"))
                    .map(file -> Found.read(file, file)))
        .filter(_ -> asked.allowsDockerfile());
  }

  /** What the person says about the main service's build holds for those that share its image. */
  private static PlanRequest forOthers(PlanRequest main) {
    return new PlanRequest(
        main.language(),
        main.version(),
        Optional.empty(),
        main.buildCommand(),
        Optional.empty(),
        main.builder());
  }

  private static ServiceFacts process(ServiceFacts main, Process process) {
    var service = new ServiceFacts.Builder(process.name());
    service.role = ServiceFacts.Role.PROCESS;
    service.directory = main.directory();
    service.dockerfile = main.dockerfile();
    service.command = new Found<>(process.command(), process.from());
    service.worker = service.command.with(!process.listens());
    service.published = service.command.with(process.listens());
    service.target = main.target();
    service.publishedImage = main.publishedImage();
    service.memoryMebibytes = main.memoryMebibytes();
    service.environment.putAll(main.environment());
    service.environment.computeIfPresent(
        HostSettings.DYNO, (_, dyno) -> dyno.with(process.name() + ".1"));
    service.generated.putAll(main.generated());
    service.buildVariables.putAll(main.buildVariables());
    service.hostAliases.putAll(main.hostAliases());
    return service.build();
  }

  /** Returns the command line with which the container of a Dockerfile starts. */
  public static String start(Application application, ServiceFacts service, Dockerfile image) {
    if (service.isMain() && application.request().command().isPresent()) {
      return application.request().command().get().value();
    }
    if (!service.command().value().isEmpty() || !service.entrypoint().value().isEmpty()) {
      return service.commandLine().value();
    }
    return service.arguments().value().isEmpty()
        ? image.start()
        : image.startWith(service.arguments().value());
  }

  /**
   * Takes a migration out of a package's build script, or warns of it: builds reach no database.
   */
  public Facts moveMigrations(Facts facts) {
    if (!application.readsFiles()
        || facts.services().stream().allMatch(service -> service.databases().isEmpty())) {
      return facts;
    }
    var result = facts.toBuilder();
    result.services.replaceAll(
        service ->
            service.isBuilt()
                    && !service.buildCommand().wasSaid()
                    && application.request().buildCommand().isEmpty()
                ? moveMigration(service, result)
                : service);
    return result.build();
  }

  private ServiceFacts moveMigration(ServiceFacts service, Facts.Builder result) {
    var directory = service.directory().value();
    var files = application.files().in(directory);
    var scripts = Migrations.scripts(files);
    var build =
        BUILD_SCRIPTS.stream()
            .filter(scripts::has)
            .map(name -> scripts.path(name).asText())
            .collect(Collectors.joining(" && "));
    var dockerfile = dockerfile(application, service, application.request());
    boolean runsIt =
        dockerfile
            .map(
                path ->
                    application
                        .text(path.value())
                        .matches(
                            "(?s).*\\b(npm run|pnpm|pnpm run|yarn|yarn run|bun run) build\\s.*"))
            .orElseGet(() -> HostFiles.apart(files).buildCommand().isEmpty());
    if (!runsIt || !BuildMigration.isIn(files, build)) {
      return service;
    }
    var split =
        BuildMigration.of(files, build)
            .filter(_ -> !build.contains(";"))
            .filter(
                _ -> dockerfile.isEmpty() && !Neighbors.areNeeded(application.files(), directory))
            .filter(
                found ->
                    !service.release().wasSaid()
                        || service.release().value().contains(found.migration()));
    if (split.isPresent() && service.release().wasSaid()) {
      return service;
    }
    if (split.isEmpty()) {
      result.warn(
          "The build script of %s migrates, and a build reaches no database."
              .formatted(service.agent()),
          dockerfile.isPresent()
              ? "If the build fails there, take that step out of the script, and run it with {RELEASE}."
              : "Name the build without that step with {BUILD}, and the migration with {RELEASE}.");
      return service;
    }
    var path = SourcePaths.resolve(directory, "package.json");
    result.note(
        "'%s' runs as the release command of %s, since a build reaches no database.",
        split.get().migration(), service.agent());
    // The build leaves out of its scripts what the release command runs.
    return service.with(edit -> edit.release = Found.guessed(split.get().migration(), path));
  }

  /** A start that the file states corrects one process, and the program keeps its others. */
  private List<Process> processes(PlannedBuild main) {
    var service = main.service();
    var options = application.request();
    if (!service.name().isEmpty()
        || !main.others().isEmpty()
        || service.buildPlan() == null
        || service.isBuiltWith(Language.DOCKER)
        || options.command().isPresent()
        || options.entry().isPresent()
        || Stream.of(ServiceKey.COMMAND, ServiceKey.ENTRY, ServiceKey.ENTRYPOINT, ServiceKey.ARGS)
            .noneMatch(key -> application.stated().states("", key))) {
      return main.others();
    }
    var host = HostFiles.apart(application.filesOf(service));
    return host.processes().stream().skip(1).toList();
  }
}
