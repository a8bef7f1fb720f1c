package network.mandala.source.detect.python;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.plan.Step;
import network.mandala.source.SourceFiles;
import network.mandala.source.SourcePaths;
import network.mandala.text.ShellWords;

/** Programs with a manage.py. */
final class Django {
  private static final Pattern MANAGE = Pattern.compile("([^/]+/)?manage\\.py");
  private static final Pattern SETTINGS_FILE =
      Pattern.compile("(.*/)?(settings[^/]*\\.py|(settings|config|conf)/.*\\.py)");
  private static final Pattern SETTINGS_MODULE =
      Pattern.compile("DJANGO_SETTINGS_MODULE[\"']\\s*(?:,|\\]\\s*=)\\s*[\"']([\\w.]+)[\"']");
  private static final Pattern APPLICATION =
      Pattern.compile("(?m)^\\s*(WSGI|ASGI)_APPLICATION\\s*=\\s*[\"']([\\w.]+)\\.(\\w+)[\"']");
  private static final Pattern STATIC_ROOT =
      Pattern.compile("(?m)^\\s*STATIC_ROOT\\s*(?::[^=\\n]+)?=\\s*(?!None)");
  private static final Pattern DATABASES =
      Pattern.compile("(?m)^\\s*DATABASES\\s*(?::[^=\\n]+)?=\\s*(?!\\{\\s*\\})");
  private static final Pattern NO_HOSTS =
      Pattern.compile("(?m)^\\s*ALLOWED_HOSTS\\s*(?::[^=\\n]+)?=\\s*\\[\\s*\\]");
  private static final Pattern HOSTS = Pattern.compile("ALLOWED_HOSTS|django_(on_)?heroku");
  private static final Pattern ON_RENDER = Pattern.compile("[\"']RENDER[\"']");
  private static final Pattern SECRET_VARIABLE =
      Pattern.compile(
          "(?m)^\\s*SECRET_KEY\\s*=[^\\n]*?\\(\\s*[\"'](\\w+)[\"']|^\\s*SECRET_KEY\\s*=[^\\n]*?\\[\\s*[\"'](\\w+)[\"']");

  private final PythonFiles files;
  private final String folder;
  private final List<PythonFile> settings;

  private Django(SourceFiles all, PythonFiles files, String manage) {
    this.files = files;
    this.folder = SourcePaths.folder(manage);
    this.settings =
        all.paths().stream()
            .filter(path -> path.startsWith(folder) && SETTINGS_FILE.matcher(path).matches())
            .map(files::file)
            .toList();
  }

  static Optional<Start> start(SourceFiles all, PythonFiles files) {
    return manage(files).flatMap(manage -> new Django(all, files, manage).start(manage));
  }

  private static Optional<String> manage(PythonFiles files) {
    return files.paths().stream()
        .filter(path -> MANAGE.matcher(path).matches())
        .filter(path -> files.file(path).code().contains("django"))
        .findFirst();
  }

  /** The build steps that it needs, whatever starts it. */
  static List<Step> builds(SourceFiles all, PythonFiles files) {
    return manage(files)
        .map(manage -> new Django(all, files, manage).collectStatic())
        .orElse(List.of());
  }

  /** What keeps a project from serving, whatever command starts it. */
  static List<String> notes(SourceFiles all) {
    var files = new PythonFiles(all);
    return manage(files).map(manage -> new Django(all, files, manage)).stream()
        .flatMap(project -> Stream.of(project.hostsNote(), project.settingsNote()))
        .flatMap(Optional::stream)
        .toList();
  }

  private Optional<String> hostsNote() {
    return withoutHosts()
        .map(
            path ->
                path
                    + " lets in only visitors of localhost: add the host of the URL, or '*', to"
                    + " ALLOWED_HOSTS.");
  }

  private Optional<String> settingsNote() {
    return application()
        .map(this::path)
        .filter(
            path ->
                files.withImports(files.file(path)).stream()
                    .noneMatch(file -> file.code().contains("DJANGO_SETTINGS_MODULE")))
        .map(
            path ->
                "Warning: %s names no settings, so Django needs the variable DJANGO_SETTINGS_MODULE. If it is not set, give the module with --env. The build collects static files only with --build-env too."
                    .formatted(path));
  }

  /**
   * A build command that finds the settings it was written for: those of Render's own guide name a
   * folder for static files only there.
   */
  static String build(SourceFiles all, String command) {
    var files = new PythonFiles(all);
    boolean asked =
        manage(files)
            .map(manage -> new Django(all, files, manage))
            .flatMap(project -> project.inSettings(ON_RENDER))
            .isPresent();
    return asked ? "export RENDER=true && " + command : command;
  }

  private Optional<String> withoutHosts() {
    long mentions = settings.stream().flatMap(file -> HOSTS.matcher(file.code()).results()).count();
    return settings.stream()
        .filter(file -> mentions == 1 && NO_HOSTS.matcher(file.code()).find())
        .map(PythonFile::path)
        .findFirst();
  }

  private Optional<Start> start(String manage) {
    return application()
        .map(
            application -> {
              String object = application.module() + ":" + application.name();
              var start =
                  application.served() == Interface.ASGI
                      ? Served.uvicorn(object, "", manage)
                      : Served.gunicorn(object, "", "--threads 8", manage);
              boolean migrates = inSettings(DATABASES).isPresent();
              String before =
                  (folder.isEmpty() ? "" : "cd " + ShellWords.quote(folder) + " && ")
                      + (migrates ? "python manage.py migrate --noinput && " : "");
              String command =
                  before + (before.isEmpty() ? "" : "exec ") + start.process().command();
              var environment = new LinkedHashMap<String, String>();
              // Commands of manage.py need the settings that the server has.
              settingsOf(application)
                  .filter(module -> !settingsModule(files.file(manage)).equals(Optional.of(module)))
                  .ifPresent(module -> environment.put("DJANGO_SETTINGS_MODULE", module));
              return Start.of(command, manage)
                  .by(start.server().orElseThrow())
                  .building(collectStatic())
                  .with(environment);
            });
  }

  private record Named(Interface served, String module, String name) {}

  private Optional<Named> application() {
    var named =
        settings.stream()
            .flatMap(file -> APPLICATION.matcher(file.code()).results())
            .map(
                found ->
                    new Named(Interface.valueOf(found.group(1)), found.group(2), found.group(3)))
            .filter(one -> files.has(path(one)))
            .toList();
    // A project has ASGI_APPLICATION only when somebody wrote it for web sockets.
    return Stream.of(Interface.ASGI, Interface.WSGI)
        .flatMap(served -> named.stream().filter(one -> one.served() == served))
        .findFirst()
        .or(this::byFile);
  }

  private Optional<Named> byFile() {
    String start = folder.isEmpty() ? "" : folder + "/";
    return files.paths().stream()
        .filter(path -> path.startsWith(start) && path.endsWith("wsgi.py"))
        .findFirst()
        .map(path -> path.substring(start.length(), path.length() - ".py".length()))
        .map(path -> new Named(Interface.WSGI, path.replace('/', '.'), "application"));
  }

  private String path(Named application) {
    return (folder.isEmpty() ? "" : folder + "/") + application.module().replace('.', '/') + ".py";
  }

  private Optional<String> settingsOf(Named application) {
    return settingsModule(files.file(path(application)));
  }

  private static Optional<String> settingsModule(PythonFile file) {
    return Optional.of(SETTINGS_MODULE.matcher(file.code()))
        .filter(Matcher::find)
        .map(found -> found.group(1));
  }

  private Optional<Matcher> inSettings(Pattern wanted) {
    return settings.stream()
        .map(file -> wanted.matcher(file.code()))
        .filter(Matcher::find)
        .findFirst();
  }

  private List<Step> collectStatic() {
    if (inSettings(STATIC_ROOT).isEmpty()) {
      return List.of();
    }
    var secrets = new ArrayList<>(List.of("SECRET_KEY"));
    inSettings(SECRET_VARIABLE)
        .map(found -> found.group(1) == null ? found.group(2) : found.group(1))
        .filter(name -> !secrets.contains(name))
        .ifPresent(secrets::add);
    var variables =
        secrets.stream().map(name -> name + "=only-for-the-build ").collect(Collectors.joining());
    var command =
        "%spython %smanage.py collectstatic --noinput || echo 'The static files could not be collected. The build goes on without them.'";
    return List.of(
        Step.build(
            command.formatted(variables, folder.isEmpty() ? "" : folder + "/"), "manage.py"));
  }
}
