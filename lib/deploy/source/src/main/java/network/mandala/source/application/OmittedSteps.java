package network.mandala.source.application;

import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.plan.Language;
import network.mandala.plan.Notice;
import network.mandala.source.SourceFiles;

/** Warns of steps that the source has for its installation, and that a first plan does not run. */
final class OmittedSteps {
  private static final Pattern BUILD_SCRIPT =
      Pattern.compile("\"(build|prod|production|workspaces)\"\\s*+:");

  private OmittedSteps() {}

  static Facts warn(Application application, Facts facts) {
    var service = facts.main();
    if (application.given().served() || service.buildPlan() == null) {
      return facts;
    }
    var result = facts.toBuilder();
    var files = application.files().in(service.directory().value());
    if (service.buildPlan().language() == Language.BUILDPACKS && files.has("composer.json")) {
      migrationOfLaravel(application, service, files).ifPresent(result.notices::add);
      assets(application, files).ifPresent(result.notices::add);
    }

    return result.build();
  }

  private static Optional<Notice> migrationOfLaravel(
      Application application, ServiceFacts service, SourceFiles files) {
    var start = application.request().command().orElse(service.command()).value();
    return Optional.of(
            Notice.warning(
                "Nothing runs the migrations in database/migrations.",
                "Name 'php artisan migrate --force' with {RELEASE}. With SQLite, put it before the start command instead, with {COMMAND}."))
        .filter(_ -> files.has("artisan") && files.hasFolder("database/migrations"))
        .filter(_ -> service.release().value().isEmpty())
        .filter(_ -> !(start + files.text("Procfile").orElse("")).contains("migrate"));
  }

  /** Heroku's builder has no Node.js in its group for PHP. */
  private static Optional<Notice> assets(Application application, SourceFiles files) {
    return files
        .text("package.json")
        .filter(BUILD_SCRIPT.asPredicate())
        .filter(_ -> application.request().builder().isEmpty())
        .filter(_ -> !files.hasFolder("public/build") && !files.hasFolder("public/dist"))
        .map(
            _ ->
                Notice.warning(
                    "The builder of PHP runs no script of package.json, so pages may lack their scripts and styles.",
                    "Build them before you push the folder, or add a Dockerfile."));
  }
}
