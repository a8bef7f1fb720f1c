package network.mandala.source.detect.python;

import java.util.Set;
import network.mandala.text.ShellWords;

/** Command lines of the web servers. */
final class Served {
  private Served() {}

  static Start start(Application application, PythonFiles files) {
    String path = application.file().path();
    var module = files.module(path);
    String object = module.name() + ":" + application.expression();
    return switch (application.served()) {
      case ASGI -> uvicorn(object, module.root(), path);
      case WSGI ->
          gunicorn(object, module.root(), "--threads " + threads(application, files), path);
      case AIOHTTP ->
          gunicorn(object, module.root(), "--worker-class aiohttp.GunicornWebWorker", path);
      case DASH ->
          Start.of(
                  inRoot(
                      module.root(), "waitress-serve --listen=0.0.0.0:$PORT " + object + ".server"),
                  path)
              .by(WebServer.WAITRESS);
      case SANIC ->
          Start.of(inRoot(module.root(), "sanic " + object + " --host 0.0.0.0 --port $PORT"), path);
    };
  }

  /** Each open WebSocket holds a thread. */
  private static int threads(Application application, PythonFiles files) {
    var sockets = Set.of("flask_socketio", "flask_sock", "socketio");
    return files.withImports(application.file()).stream().anyMatch(file -> file.importsAny(sockets))
        ? 100
        : 8;
  }

  static Start uvicorn(String object, String root, String from) {
    boolean made = object.endsWith("()");
    return Start.of(
            "uvicorn "
                + (made ? "--factory " + object.substring(0, object.length() - 2) : object)
                + (root.isEmpty() ? "" : " --app-dir " + ShellWords.quote(root))
                + " --host 0.0.0.0 --port $PORT",
            from)
        .by(WebServer.UVICORN);
  }

  static Start gunicorn(String object, String root, String workers, String from) {
    return Start.of(
            "gunicorn --bind 0.0.0.0:$PORT "
                + workers
                + (root.isEmpty() ? "" : " --pythonpath " + ShellWords.quote(root))
                + " "
                + ShellWords.quote(object),
            from)
        .by(WebServer.GUNICORN);
  }

  /** A command that finds its modules in a folder. */
  static String inRoot(String root, String command) {
    return root.isEmpty()
        ? command
        : "export PYTHONPATH=" + ShellWords.quote(root) + "; exec " + command;
  }
}
