package network.mandala.source.detect.python;

import network.mandala.plan.Step;

/** Programs that serve an application. Their versions run with every Python that there is. */
enum WebServer {
  GUNICORN("gunicorn", "23.0.0", "gunicorn"),
  UVICORN("uvicorn", "0.39.0", "uvicorn"),
  WAITRESS("waitress", "3.0.2", "waitress-serve"),
  HYPERCORN("hypercorn", "0.17.3", "hypercorn"),
  DAPHNE("daphne", "4.2.1", "daphne");

  private final String packageName;
  private final String version;
  private final String command;

  WebServer(String packageName, String version, String command) {
    this.packageName = packageName;
    this.version = version;
    this.command = command;
  }

  String packageName() {
    return packageName;
  }

  String command() {
    return command;
  }

  /** Nothing happens when a dependency of the program has brought it. */
  Step installation() {
    return Step.install(
        "python -c 'import %1$s' 2>/dev/null || pip install %1$s==%2$s"
            .formatted(packageName, version),
        "the web server " + packageName);
  }
}
