package network.mandala.source.detect.python;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * An object that a web server serves.
 *
 * @param file in which it has its name
 * @param expression its name, or a call that makes it: {@code create_app()}
 */
record Application(PythonFile file, String expression, Interface served) {
  private static final Map<String, Interface> CONSTRUCTORS =
      Map.ofEntries(
          Map.entry("FastAPI", Interface.ASGI),
          Map.entry("Starlette", Interface.ASGI),
          Map.entry("Litestar", Interface.ASGI),
          Map.entry("Quart", Interface.ASGI),
          Map.entry("FastHTML", Interface.ASGI),
          Map.entry("fast_app", Interface.ASGI),
          Map.entry("ASGIApp", Interface.ASGI),
          Map.entry("WsgiToAsgi", Interface.ASGI),
          Map.entry("mount_gradio_app", Interface.ASGI),
          Map.entry("get_asgi_application", Interface.ASGI),
          Map.entry("ProtocolTypeRouter", Interface.ASGI),
          Map.entry("AsyncApp", Interface.ASGI),
          Map.entry("get_fast_api_app", Interface.ASGI),
          Map.entry("Flask", Interface.WSGI),
          Map.entry("APIFlask", Interface.WSGI),
          Map.entry("OpenAPI", Interface.WSGI),
          Map.entry("FlaskApp", Interface.WSGI),
          Map.entry("Bottle", Interface.WSGI),
          Map.entry("get_wsgi_application", Interface.WSGI),
          Map.entry("make_wsgi_app", Interface.WSGI),
          Map.entry("WhiteNoise", Interface.WSGI),
          Map.entry("Dash", Interface.DASH),
          Map.entry("Sanic", Interface.SANIC));

  /** Methods whose result is an ASGI application, whatever they are called on. */
  private static final Set<String> ASGI_METHODS =
      Set.of("http_app", "streamable_http_app", "sse_app", "to_asgi", "get_app", "build");

  private static final List<String> NAMES =
      List.of("app", "application", "api", "server", "asgi_app", "asgi", "wsgi_app", "wsgi");

  private static final Set<String> FACTORIES =
      Set.of("create_app", "make_app", "build_app", "get_app", "create_application", "app_factory");

  private static final int MOST_FILES_DEEP = 5;

  /** The one of a file; an object before a function that makes one. */
  static Optional<Application> in(PythonFile file, PythonFiles files) {
    var names = new java.util.LinkedHashMap<String, Interface>();
    file.values()
        .forEach(
            (name, value) -> served(file, value, files, 0).ifPresent(is -> names.put(name, is)));
    for (var one : file.imports()) {
      one.names().keySet().stream()
          .filter(NAMES::contains)
          .forEach(
              name -> named(file, name, files, 0).ifPresent(is -> names.putIfAbsent(name, is)));
    }
    if (names.containsValue(Interface.DASH)) {
      // Beside the Flask application that lies in it, when that has a name.
      names.values().removeIf(is -> is == Interface.DASH && names.containsValue(Interface.WSGI));
    }
    return NAMES.stream()
        .filter(names::containsKey)
        .findFirst()
        .or(() -> names.keySet().stream().findFirst())
        .map(name -> new Application(file, name, names.get(name)))
        .or(() -> factory(file, files));
  }

  private static Optional<Application> factory(PythonFile file, PythonFiles files) {
    return file.functions().stream()
        .filter(function -> FACTORIES.contains(function.name()) && function.needsNothing())
        .flatMap(
            function ->
                made(file, function, files, 0)
                    .map(is -> new Application(file, function.name() + "()", is))
                    .stream())
        .findFirst();
  }

  private static Optional<Interface> served(
      PythonFile file, PythonFile.Value value, PythonFiles files, int depth) {
    String last = value.target().substring(value.target().lastIndexOf('.') + 1);
    if (value.call().isEmpty()) {
      if (last.equals("server") && value.target().contains(".") && file.imports("dash")) {
        return Optional.of(Interface.WSGI);
      }
      return value.target().contains(".") ? Optional.empty() : named(file, last, files, depth + 1);
    }
    if (value.method().filter(ASGI_METHODS::contains).isPresent()
        || value.target().contains(".") && ASGI_METHODS.contains(last)) {
      return Optional.of(Interface.ASGI);
    }
    return constructed(file, value.target())
        .or(
            () ->
                value.target().contains(".")
                    ? Optional.empty()
                    : named(file, last, files, depth + 1));
  }

  private static Optional<Interface> constructed(PythonFile file, String target) {
    String last = target.substring(target.lastIndexOf('.') + 1);
    if (last.equals("Application") && file.importsAny(Set.of("aiohttp"))) {
      return Optional.of(Interface.AIOHTTP);
    }
    if (last.equals("App") && file.imports("falcon")) {
      return Optional.of(target.contains("asgi") ? Interface.ASGI : Interface.WSGI);
    }
    return Optional.ofNullable(CONSTRUCTORS.get(last));
  }

  /** What a name of a file is, or what the function of that name makes. */
  private static Optional<Interface> named(
      PythonFile file, String name, PythonFiles files, int depth) {
    if (depth > MOST_FILES_DEEP) {
      return Optional.empty();
    }
    var value = file.values().get(name);
    if (value != null && !value.target().equals(name)) {
      return served(file, value, files, depth + 1);
    }
    for (var function : file.functions()) {
      if (function.name().equals(name)) {
        return made(file, function, files, depth + 1);
      }
    }
    for (var one : file.imports()) {
      String original = one.names().get(name);
      if (original != null) {
        for (var source : files.of(file, one)) {
          var found = named(source, original, files, depth + 1);
          if (found.isPresent()) {
            return found;
          }
        }
      }
    }
    return Optional.empty();
  }

  private static Optional<Interface> made(
      PythonFile file, PythonFile.Function function, PythonFiles files, int depth) {
    var body = new PythonFile(file.path(), function.body().replaceAll("(?m)^[ \\t]+", ""));
    return body.values().values().stream()
        .flatMap(
            value ->
                constructed(file, value.target()).filter(is -> value.call().isPresent()).stream())
        .findFirst()
        .or(
            () ->
                body.calls("[\\w.]+").stream()
                    .flatMap(call -> constructed(file, call.target()).stream())
                    .findFirst());
  }
}
