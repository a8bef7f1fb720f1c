package network.mandala.source.detect.python;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Where a program listens that has a server of its own.
 *
 * @param file that starts the server
 * @param call that starts it
 * @param development whether it restarts itself when files change, or shows errors to visitors
 */
record Listening(
    PythonFile file, Call call, Expression host, Expression port, boolean development) {
  private static final Set<String> EVERYWHERE = Set.of("0.0.0.0", "::", "[::]", "");
  private static final String FLASK_LIKE = "(?:app|application|server|api|socketio|sio)\\.run";

  /**
   * A call that starts a server.
   *
   * @param places of host and port among the arguments; -1: only by name
   * @param host where it listens when nothing is said
   */
  private record Known(
      String target, Set<String> packages, int hostPlace, int portPlace, String host, int port) {}

  private static final String LOCAL = "127.0.0.1";
  private static final String ALL = "0.0.0.0";

  private static final List<Known> SERVERS =
      List.of(
          new Known("uvicorn\\.(?:run|Config)", Set.of("uvicorn"), -1, -1, LOCAL, 8000),
          new Known(FLASK_LIKE, Set.of("flask", "quart", "flask_socketio"), 0, 1, LOCAL, 5000),
          new Known("(?:app\\.run|app\\.run_server)", Set.of("dash"), 0, 1, LOCAL, 8050),
          new Known("app\\.run", Set.of("sanic"), 0, 1, LOCAL, 8000),
          new Known("(?:\\w+\\.)?run", Set.of("bottle"), -1, -1, LOCAL, 8080),
          new Known("(?:web\\.)?run_app", Set.of("aiohttp"), -1, -1, ALL, 8080),
          new Known("(?:web\\.)?TCPSite", Set.of("aiohttp"), 1, 2, ALL, 8080),
          new Known("(?:waitress\\.)?serve", Set.of("waitress"), -1, -1, ALL, 8080),
          new Known("\\w+\\.listen", Set.of("tornado"), 1, 0, ALL, 8888),
          new Known(
              "(?:[\\w.]*\\.)?\\w*(?:HTTP|TCP|WSGI)Server",
              Set.of("http", "http.server", "socketserver", "gevent"),
              0,
              0,
              ALL,
              8000),
          new Known("(?:[\\w.]*\\.)?make_server", Set.of("wsgiref"), 0, 1, ALL, 8000),
          new Known("(?:websockets\\.)?serve", Set.of("websockets"), 1, 2, ALL, 8765),
          new Known("asyncio\\.start_server", Set.of("asyncio"), 1, 2, ALL, 8000),
          new Known("\\w+\\.run_webhook", Set.of("telegram"), 0, 1, LOCAL, 80),
          new Known("ui\\.run", Set.of("nicegui"), -1, -1, ALL, 8080));

  static Optional<Listening> of(List<PythonFile> files) {
    return files.stream().flatMap(file -> in(file, files).stream()).findFirst();
  }

  private static Optional<Listening> in(PythonFile file, List<PythonFile> files) {
    return SERVERS.stream()
        .filter(known -> file.importsAny(known.packages()))
        .flatMap(
            known ->
                file.calls(known.target()).stream().map(call -> read(file, call, known, files)))
        .findFirst();
  }

  private static Listening read(PythonFile file, Call call, Known known, List<PythonFile> files) {
    Optional<String> host =
        call.argument("(?:host|listen|address|server_name)")
            .or(() -> place(call, known.hostPlace()));
    Optional<String> port = call.argument("port").or(() -> place(call, known.portPlace()));
    if (known.hostPlace() == 0 && known.portPlace() == 0) {
      // Both stand in one pair: ("", 8000)
      var pair =
          host.map(text -> text.replaceAll("^\\(|\\)$", ""))
              .map(Call::splitAtTop)
              .orElse(List.of());
      host = pair.stream().findFirst();
      port = pair.stream().skip(1).findFirst();
      if (pair.size() == 1) {
        var address = named(pair.getFirst(), files);
        host = address.stream().findFirst();
        port = address.stream().skip(1).findFirst();
      }
    }
    return new Listening(
        file,
        call,
        host.map(text -> Expression.of(text, files)).orElse(literal(known.host())),
        port.map(text -> Expression.of(text, files)).orElse(literal(String.valueOf(known.port()))),
        call.argument("(?:debug|reload)").filter(value -> !value.startsWith("False")).isPresent());
  }

  private static List<String> named(String name, List<PythonFile> files) {
    var pair =
        java.util.regex.Pattern.compile(
            "(?m)^[ \\t]*"
                + java.util.regex.Pattern.quote(name)
                + "[ \\t]*=[ \\t]*\\((.*)\\)[ \\t]*$");
    return files.stream()
        .flatMap(file -> pair.matcher(file.code()).results())
        .map(found -> Call.splitAtTop(found.group(1)))
        .findFirst()
        .orElse(List.of());
  }

  private static Optional<String> place(Call call, int place) {
    return place < 0 ? Optional.empty() : call.argument(place);
  }

  private static Expression literal(String value) {
    return new Expression(Optional.empty(), Optional.of(value));
  }

  /** Whether others reach it, at least when the variable for its host is set. */
  boolean canBeReached() {
    return host.variable().isPresent() || host.literal().map(EVERYWHERE::contains).orElse(true);
  }

  /** Whether it can be told where to listen. */
  boolean readsPort() {
    return port.variable().isPresent();
  }
}
