package network.mandala.source.override;

import java.util.List;
import java.util.stream.Collectors;
import network.mandala.plan.Found;
import network.mandala.plan.Notice;
import network.mandala.source.SourcePaths;
import network.mandala.source.detect.BuildMigration;
import network.mandala.source.detect.Facts;
import network.mandala.source.detect.Migrations;
import network.mandala.source.detect.ServiceFacts;
import network.mandala.source.detect.build.Neighbors;
import network.mandala.source.detect.host.HostFiles;

/** Takes a migration out of a package's build script, or warns of it: builds reach no database. */
final class BuildScripts {
  private static final List<String> BUILD = List.of("prebuild", "build", "postbuild");

  private BuildScripts() {}

  static Facts moveMigrations(Application application, Facts facts) {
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
                ? move(application, service, result)
                : service);
    return result.build();
  }

  private static ServiceFacts move(
      Application application, ServiceFacts service, Facts.Builder result) {
    var directory = service.directory().value();
    var files = application.files().in(directory);
    var scripts = Migrations.scripts(files);
    var build =
        BUILD.stream()
            .filter(scripts::has)
            .map(name -> scripts.path(name).asText())
            .collect(Collectors.joining(" && "));
    var dockerfile = ServiceBuilds.dockerfile(application, service, application.request());
    boolean runsIt =
        dockerfile
            .map(
                path ->
                    application
                        .files()
                        .text(path.value())
                        .orElse("")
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
      result.notices.add(
          Notice.warning(
              "The build script of %s migrates, and a build reaches no database."
                  .formatted(service.agent()),
              dockerfile.isPresent()
                  ? "If the build fails there, take that step out of the script, and run it with {RELEASE}."
                  : "Name the build without that step with {BUILD}, and the migration with {RELEASE}."));
      return service;
    }
    var path = SourcePaths.resolve(directory, "package.json");
    result.note(
        "'%s' runs as the release command of %s, since a build reaches no database.",
        split.get().migration(), service.agent());
    // The build leaves out of its scripts what the release command runs.
    return service.with(edit -> edit.release = Found.guessed(split.get().migration(), path));
  }
}
