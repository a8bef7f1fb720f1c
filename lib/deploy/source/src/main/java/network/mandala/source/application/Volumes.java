package network.mandala.source.application;

import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.ApplicationChoice;
import network.mandala.plan.SpecEdits;
import network.mandala.source.SourceFiles;

/** The folders of a service that outlive its pods. */
final class Volumes {
  private static final Pattern DECLARED = Pattern.compile("(?im)^[ \\t]*VOLUME\\s+(.*)");
  private static final Pattern WORKING_FOLDER =
      Pattern.compile("(?im)^[ \\t]*WORKDIR\\s+(\\S+?)/?$");
  private static final Pattern WITHOUT_SHELL =
      Pattern.compile("(?i)\\A\\s*(scratch|\\S*distroless)");
  private static final Pattern SQLITE = Pattern.compile("(?i)sqlite|lowdb|tinydb");

  private Volumes() {}

  /**
   * @param stage the last stage of its Dockerfile; empty if it has none
   */
  static void plan(Application application, Service service, String stage) {
    if (!ApplicationChoice.NO_FILE.equals(application.given.choice().from())) {
      DECLARED
          .matcher(stage)
          .results()
          .flatMap(line -> Stream.of(line.group(1).split("[\\s\\[\\]\",]+")))
          .filter(folder -> !folder.isEmpty())
          .forEach(service.folders::add);
    }
    var home =
        WORKING_FOLDER
            .matcher(stage)
            .results()
            .map(line -> line.group(1))
            .reduce("/app", (_, last) -> last);
    for (var given : service.folders) {
      var folder = "/" + Application.resolve(given.startsWith("/") ? "" : home, given);
      if (!folder.matches("(/\\.?[\\w-][\\w.-]*)+")
          || folder.matches("/tmp|/run|/(dev|proc|sys)(/.*)?")
          || (service.isBuilt() && folder.equals(home) && !folder.endsWith("data"))) {
        application.note(
            "Left out: a volume at %s, which would hide the program or is no folder for data.",
            given);
      } else if (!WITHOUT_SHELL.matcher(stage).find()) {
        SpecEdits.keep(service.spec, folder);
      } else if (!service.spec.has("storage")) {
        service.spec.putObject("storage").put("mountPath", folder);
      } else {
        application.note(
            "Left out: a volume at %s. An image without a shell can have only one.", folder);
      }
    }
    if (service.isBuilt()
        && !service.process
        && !service.spec.has("storage")
        && application.databases.stream().noneMatch(database -> database.engine().isSql())
        && usesSqlite(application.files.in(service.directory))) {
      application.note(
          "Warning: %s seems to keep data in files (SQLite), which are lost at each restart. Keep their folder with {VOLUME}.",
          service.agent);
    }
  }

  private static boolean usesSqlite(SourceFiles files) {
    return SQLITE.matcher(Engine.packageLists(files)).find()
        || files.paths().stream()
            .filter(
                path ->
                    path.matches(
                        "([^/]+/){0,2}((settings|db|database|main|app|server|index|config)\\.(py|[jt]s)|schema\\.prisma|\\.env\\.example)"))
            .limit(50)
            .flatMap(path -> files.text(path).stream())
            .anyMatch(SQLITE.asPredicate());
  }
}
