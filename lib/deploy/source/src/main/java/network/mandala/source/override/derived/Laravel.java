package network.mandala.source.override.derived;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Language;
import network.mandala.plan.ServicePlan.Volume;
import network.mandala.source.SourceFiles;
import network.mandala.source.detect.Facts;
import network.mandala.source.override.stated.Application;

/** Plans what Laravel's conventions say of a program that buildpacks build. */
public final class Laravel {
  private static final Pattern CONNECTION = Pattern.compile("\\('DB_CONNECTION', ?'(\\w{1,20})'");

  private Laravel() {}

  /** Returns an empty text for another program. */
  static String usualDatabase(SourceFiles files) {
    return files
        .first("config/database.php", "app/Config/database.php")
        .flatMap(path -> files.find(path, CONNECTION))
        .map(Found::value)
        .orElse("");
  }

  public static Facts plan(Application application, Facts facts) {
    var main = facts.main();
    var files = application.filesOf(main);
    if (!application.hasThirdRules()
        || !main.isBuiltWith(Language.BUILDPACKS)
        || !files.has("artisan")
        || DatabaseServer.of(application, facts) != DatabaseServer.KNOWN) {
      return facts;
    }
    return facts.withMain(
        edit -> {
          if (!edit.release.wasSaid() && files.hasFolder("database/migrations")) {
            edit.release = Found.guessed("php artisan migrate --force", "database/migrations");
          }
          Stream.of("storage", "public/uploads")
              .filter(files::hasFolder)
              .forEach(
                  folder ->
                      edit.keep(Found.guessed(new Volume("", "/workspace/" + folder), folder)));
        });
  }
}
