package network.mandala.source.application;

import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Found;
import network.mandala.plan.Origin;
import network.mandala.plan.ServicePlan.Volume;
import network.mandala.source.compose.model.ComposePaths;
import network.mandala.text.ShellWords;

/** Keeps the folders that an image has for its data, where no file declares a volume. */
final class DataFolders {
  private static final Pattern FOR_DATA =
      Pattern.compile("(\\w{1,40}_)?(DATA|STORAGE|UPLOADS?)_?(DIR|DIRECTORY|FOLDER|PATH)");
  private static final Pattern DATABASE_FILE =
      Pattern.compile(
          "(?:file:|sqlite:///)?([\\w./-]{1,200})/[\\w.-]{1,80}\\.(?:db|sqlite3?)(\\?.*)?");
  private static final Pattern MKDIR = Pattern.compile("\\bmkdir ([^&;|\\n]{1,300})");
  private static final Pattern DATA_NAME =
      Pattern.compile("(?!/tmp)([\\w./-]{0,100}/)?(data|db|storage|uploads)/?");
  private static final int MOST_FOLDERS = 3;

  private DataFolders() {}

  static Facts keep(Application application, Facts facts) {
    var main = facts.main();
    var dockerfile = DockerfileFacts.of(application, main);
    if (!application.hasThirdRules()
        || dockerfile.text().isEmpty()
        || !dockerfile.image().volumes().isEmpty()
        || areDeclared(main)
        || main.volumeGibibytes().wasSaid()) {
      return facts;
    }
    var values = new TreeMap<>(dockerfile.image().environment());
    main.environment().forEach((name, value) -> values.put(name, value.value()));
    values.replaceAll(application.given().variables()::getOrDefault);
    var context = application.files().in(main.directory().value());
    var result = facts.toBuilder();
    var named =
        values.keySet().stream()
            .filter(name -> !application.given().secrets().contains(name))
            .flatMap(name -> folder(name, values.get(name)).stream())
            .toList();
    Stream.concat(
            named.stream(),
            named.stream().allMatch(folder -> folder.from().contains("UPLOAD"))
                ? forSqlite(application, facts, dockerfile)
                : Stream.empty())
        // A volume would hide later versions of what the source has there.
        .filter(
            folder ->
                context
                    .in(folder.value().substring(folder.value().lastIndexOf('/') + 1))
                    .paths()
                    .stream()
                    .allMatch(file -> file.matches("\\..*|.*\\.(db|sqlite3?)(-\\w+)?")))
        .limit(MOST_FOLDERS)
        .forEach(
            folder -> {
              result.change(
                  main.agent(), edit -> edit.keep(folder.map(path -> new Volume("", path))));
              result.note(
                  "No file declares a volume, so %s keeps %s, by %s. Its other files are lost at each restart.",
                  main.agent(), folder.value(), folder.from());
            });
    return result.build();
  }

  private static Optional<Found<String>> folder(String name, String value) {
    var file = DATABASE_FILE.matcher(value);
    return (file.matches()
            ? Optional.of(file.group(1))
            : Optional.of(value).filter(_ -> FOR_DATA.matcher(name).matches()))
        .filter(
            path ->
                path.matches("/(?!tmp|usr/share)[\\w./-]{1,200}") && !ComposeMounts.namesFile(path))
        .map(path -> Found.guessed(ComposePaths.clean(path), "the variable " + name));
  }

  static boolean areDeclared(ServiceFacts service) {
    return service.volumes().values().stream().anyMatch(volume -> volume.origin() != Origin.STATED);
  }

  /** A program with SQLite has it in a folder that its Dockerfile makes, or that its code names. */
  private static Stream<Found<String>> forSqlite(
      Application application, Facts facts, DockerfileFacts dockerfile) {
    var main = facts.main();
    if (DatabaseServer.of(application, facts) == DatabaseServer.KNOWN
        || dockerfile.image().workingFolder().isEmpty()
        || !FileData.hasSqlite(application, main)) {
      return Stream.empty();
    }
    var lastStage = dockerfile.text().substring(dockerfile.text().lastIndexOf("\nFROM ") + 1);
    var made =
        MKDIR
            .matcher(lastStage)
            .results()
            .flatMap(line -> ShellWords.split(line.group(1)).stream())
            .filter(DATA_NAME.asMatchPredicate())
            .map(main.dockerfile()::with)
            .toList();
    return (made.isEmpty()
            ? FileData.databaseFolders(ProgramText.of(application, main))
                .filter(folder -> DATA_NAME.matcher(folder.value()).matches())
                .limit(1)
            : made.stream())
        .map(
            folder ->
                Found.guessed(
                    "/"
                        + Application.resolve(
                            folder.value().startsWith("/") ? "" : dockerfile.home(),
                            folder.value()),
                    folder.from()));
  }
}
