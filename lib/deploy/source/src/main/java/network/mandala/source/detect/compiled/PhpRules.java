package network.mandala.source.detect.compiled;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.plan.BuildPlan;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.PlanRefused;
import network.mandala.plan.PlanRequest;
import network.mandala.plan.Process;
import network.mandala.plan.Step;
import network.mandala.source.LanguageRules;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.host.DataFile;

/**
 * Programs in PHP. The language's image has no Composer and few extensions, so those with packages
 * go to a builder.
 */
public final class PhpRules implements LanguageRules {
  private static final String BUILDER = "heroku/builder:24";

  /** Empty if it needs nothing but PHP, or is not PHP. */
  public static Optional<Found<String>> builderFor(SourceFiles files) {
    try {
      var required =
          DataFile.parse("composer.json", files.text("composer.json").orElse("{}")).path("require");
      return index(files)
          .filter(_ -> required.propertyStream().anyMatch(entry -> !entry.getKey().equals("php")))
          .map(_ -> new Found<>(BUILDER, "PHP with packages in composer.json"));
    } catch (DataFile.Unreadable e) {
      throw new PlanRefused(PlanRefused.Cause.INVALID, e.getMessage());
    }
  }

  /** Heroku's builder serves the top of the source unless it is told the folder. */
  public static Optional<String> commandAtBuilder(SourceFiles files) {
    return builderFor(files)
        .filter(_ -> !files.has("Procfile"))
        .map(_ -> "heroku-php-apache2 " + root(files));
  }

  @Override
  public boolean recognize(SourceFiles files) {
    return index(files).isPresent() && (files.has("composer.json") || !files.has("index.html"));
  }

  @Override
  public BuildPlan plan(SourceFiles files, PlanRequest request) {
    if (builderFor(files).isPresent()) {
      throw PlanRefused.invalid(
          "This PHP program needs packages: build it with {BUILDER} %s.", BUILDER);
    }
    var command =
        request
            .command()
            .filter(given -> !given.value().contains("heroku-php"))
            .or(
                () ->
                    index(files)
                        .map(
                            file ->
                                new Found<>(
                                    "php -d display_errors=0 -d log_errors=1 -S 0.0.0.0:$PORT -t "
                                        + root(files),
                                    file)))
            .orElseThrow(
                () ->
                    PlanRefused.noStart(
                        "There is no index.php: say what starts the program with {COMMAND}."));
    return new BuildPlan(
        Language.PHP,
        Optional.of(Versions.notOlder(Language.PHP, request.version())),
        Optional.empty(),
        request.buildCommand().map(build -> Step.build(build.value(), build.from())).stream()
            .toList(),
        List.of(Process.web(command)),
        Optional.empty(),
        Map.of("PHP_CLI_SERVER_WORKERS", "4"),
        Optional.empty(),
        Optional.empty(),
        List.of(
            "PHP's built-in server runs it, and ignores .htaccess. For Apache, use the builder "
                + BUILDER
                + "."));
  }

  private static Optional<String> index(SourceFiles files) {
    return files.first("public/index.php", "web/index.php", "index.php");
  }

  private static String root(SourceFiles files) {
    return "./" + index(files).orElseThrow().replace("index.php", "");
  }
}
