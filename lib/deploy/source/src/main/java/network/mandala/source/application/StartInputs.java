package network.mandala.source.application;

import java.util.HashMap;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.plan.Language;
import network.mandala.plan.Notice;

/** Warns of what a program needs at its start, and gets from neither its image nor the plan. */
final class StartInputs {
  private static final String SETTINGS_FILE = "[\\w./-]{1,200}\\.(?:ya?ml|toml|json|ini)";
  private static final Pattern SETTINGS_OPTION =
      Pattern.compile("\\s--?(?:config|conf|settings)[\\w.-]{0,10}[ =](" + SETTINGS_FILE + ")\\b");
  private static final Pattern OVER_HTTP = Pattern.compile("(?i)http|\\bsse\\b|\\bport\\b");

  /**
   * Each settings file costs a pass over the source, and each candidate one over the Dockerfile.
   */
  private static final int MOST_CHECKED = 10;

  private StartInputs() {}

  static Facts check(Application application, Facts facts) {
    if (application.given().served()) {
      return facts;
    }
    var result = facts.toBuilder();
    for (var service : facts.services().stream().filter(ServiceFacts::isBuilt).toList()) {
      if (service.buildPlan().language() == Language.DOCKER) {
        var dockerfile = DockerfileFacts.of(application, service);
        var start = ImageStart.start(application, service, dockerfile.image());
        settingsFiles(service, start)
            .limit(MOST_CHECKED)
            .filter(path -> !isSupplied(application, service, dockerfile, path))
            .forEach(path -> result.notices.add(missing(service, path)));
        stdio(application, service, start).ifPresent(result.notices::add);
        if (service.isPublished() && start.matches("(p?npm|yarn|bun) (run )?dev( .*)?")) {
          result.notices.add(
              Notice.warning(
                  "%s starts a development server, which may refuse its public host name and pass requests on to localhost."
                      .formatted(service.agent()),
                  "Name the command for production with {COMMAND}."));
        }

      } else {
        movedVolumes(application, service).forEach(result.notices::add);
      }
    }
    return result.build();
  }

  private static Stream<String> settingsFiles(ServiceFacts service, String start) {
    return Stream.concat(
            SETTINGS_OPTION.matcher(start).results().map(found -> found.group(1)),
            service.environment().keySet().stream()
                .filter(name -> name.matches("(\\w+_)?CONFIG(_PATH|_FILE)?"))
                .map(service::variable)
                .filter(value -> value.matches("/" + SETTINGS_FILE)))
        .distinct();
  }

  /**
   * In doubt it is: a script may write the file, and so may the program into its volume, unless its
   * command names the file.
   */
  private static boolean isSupplied(
      Application application, ServiceFacts service, DockerfileFacts dockerfile, String path) {
    var name = path.substring(path.lastIndexOf('/') + 1);
    var context = application.files().in(service.directory().value());
    var candidates =
        context.paths().stream()
            .filter(file -> ("/" + file).endsWith("/" + name))
            .filter(file -> BuildGaps.pushed(application, service, file).findAny().isPresent())
            .toList();
    var wanted = "/" + Application.resolve(path.startsWith("/") ? "" : dockerfile.home(), path);
    return service.pod().value().toString().contains(name)
        || (!dockerfile.image().start().contains(path)
            && service.volumes().values().stream()
                .anyMatch(volume -> path.startsWith(volume.value().folder() + "/")))
        || dockerfile
            .text()
            .lines()
            .anyMatch(line -> line.contains(name) && !SETTINGS_OPTION.matcher(plain(line)).find())
        || candidates.stream()
            .limit(MOST_CHECKED)
            .flatMap(file -> CopiedSource.placeOf(context, dockerfile.text(), file).stream())
            .anyMatch(wanted::equals)
        || candidates.stream()
            .anyMatch(
                file ->
                    ("/" + path).endsWith("/" + file) || file.endsWith("/" + lastTwoNames(path)));
  }

  private static String plain(String line) {
    return line.replaceAll("[\\s\",]++", " ");
  }

  private static String lastTwoNames(String path) {
    return path.substring(path.lastIndexOf('/', path.lastIndexOf('/') - 1) + 1);
  }

  private static Notice missing(ServiceFacts service, String path) {
    return Notice.warning(
        "%s starts with %s, which neither its image nor this plan seems to supply."
            .formatted(service.agent(), path),
        "Write that file, and COPY it there in the last stage of %s. No ignore file may leave it out."
            .formatted(service.dockerfile().value()));
  }

  private static Optional<Notice> stdio(
      Application application, ServiceFacts service, String start) {
    var context = application.files().in(service.directory().value());
    boolean isMcpServer =
        context.text("package.json").orElse("").contains("\"mcpName\"")
            || context.text("server.json").orElse("").contains("\"stdio\"");
    boolean isChosen =
        OVER_HTTP.matcher(start).find()
            || hasOtherTransport(application, service)
            || !DockerfileFacts.of(application, service).image().ports().isEmpty();
    return isMcpServer && !isChosen && !service.isWorker()
        ? Optional.of(
            Notice.warning(
                "%s is an MCP server whose start names no transport over HTTP, so it probably speaks stdio and listens on no port."
                    .formatted(service.agent()),
                "Give its whole start with {COMMAND}, with the program's own options for HTTP on 0.0.0.0 and $PORT. Unless it asks for a login, push with --access members."))
        : Optional.empty();
  }

  /** The value of a secret is unknown, so it counts as a choice. */
  private static boolean hasOtherTransport(Application application, ServiceFacts service) {
    var given = application.given();
    var values = new HashMap<>(DockerfileFacts.of(application, service).image().environment());
    service.environment().keySet().forEach(name -> values.put(name, service.variable(name)));
    given.names().forEach(name -> values.put(name, given.variables().getOrDefault(name, "secret")));
    return values.keySet().stream()
        .filter(name -> name.endsWith("TRANSPORT"))
        .map(values::get)
        .anyMatch(value -> !value.isEmpty() && !value.equalsIgnoreCase("stdio"));
  }

  /** A Compose file names folders by where its Dockerfile puts the program. */
  private static Stream<Notice> movedVolumes(Application application, ServiceFacts service) {
    var path =
        service.dockerfile().value().isEmpty()
            ? Application.resolve(service.directory().value(), "Dockerfile")
            : service.dockerfile().value();
    var written = DockerfileFacts.read(application.files(), path).home();
    var actual = DockerfileFacts.of(application, service).home();
    var before = "/" + Application.resolve("", written) + "/";
    var kept = service.volumes().values().stream().map(volume -> volume.value().folder()).toList();
    var moved =
        kept.stream()
            .filter(folder -> folder.startsWith(before))
            .map(folder -> actual + "/" + folder.substring(before.length()))
            .filter(folder -> !kept.contains(folder))
            .toList();
    return moved.isEmpty()
        ? Stream.empty()
        : Stream.of(
            Notice.warning(
                "%s keeps %s, but without %s the program runs in %s, and what it writes there is lost at each restart."
                    .formatted(service.agent(), String.join(", ", kept), path, actual),
                "Keep %s with {VOLUME}.".formatted(String.join(", ", moved))));
  }
}
