package network.mandala.source.python;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Servers of the Model Context Protocol. Without more they only speak on standard input. */
final class Mcp {
  private static final Set<String> NAMES = Set.of("FastMCP", "MCPServer");
  private static final String AT = "\", host=\"0.0.0.0\", port=int(os.environ[\"PORT\"]))'";

  private Mcp() {}

  static Optional<Start> start(PythonFile file, PythonFiles files) {
    if (!file.importsAny(Set.of("mcp", "mcp.server", "mcp.server.fastmcp", "fastmcp"))) {
      return Optional.empty();
    }
    var object =
        file.values().entrySet().stream()
            .filter(
                one ->
                    one.getValue().call().filter(call -> NAMES.contains(call.name())).isPresent())
            .findFirst();
    if (object.isEmpty()) {
      return Optional.empty();
    }
    var own = byItself(file, files, object.get().getValue().call().orElseThrow());
    if (own.isPresent()) {
      return own;
    }
    String name = object.get().getKey();
    if (file.importsAny(Set.of("fastmcp"))) {
      return Optional.of(
          Start.of(
              "fastmcp run "
                  + Shell.quote(file.path() + ":" + name)
                  + " --transport http --host 0.0.0.0 --port $PORT",
              file.path()));
    }
    var module = files.module(file.path());
    String path =
        module.root().isEmpty()
            ? ""
            : "export PYTHONPATH=" + Shell.quote(module.root()) + "; exec ";
    String begin = path + "python -c 'import os; from " + module.name() + " import " + name + "; ";
    String command =
        file.importsAny(Set.of("mcp.server.fastmcp"))
            // Its first version takes the address from its settings, and only knows local host
            // names.
            ? begin
                + name
                + ".settings.host = \"0.0.0.0\"; "
                + name
                + ".settings.port = int(os.environ[\"PORT\"]); "
                + name
                + ".settings.transport_security = None; "
                + name
                + ".run(\"streamable-http\")'"
            : begin + name + ".run(\"streamable-http" + AT;
    return Optional.of(Start.of(Served.inRoot(module.root(), command), file.path()));
  }

  /** When the file says itself that others reach it over HTTP. */
  private static Optional<Start> byItself(PythonFile file, PythonFiles files, Call made) {
    var all = files.withImports(file);
    return file.calls("\\w+\\.run(?:_async|_http_async|_streamable_http_async)?").stream()
        .filter(
            run ->
                run.target().contains("http")
                    || run.argument("transport")
                        .or(() -> run.argument(0))
                        .filter(transport -> transport.matches("(?s).*(http|sse).*"))
                        .isPresent())
        .flatMap(
            run -> {
              var host = run.argument("host").or(() -> made.argument("host"));
              var port = run.argument("port").or(() -> made.argument("port"));
              return host.isPresent() && port.isPresent()
                  ? Starting.byItself(
                      file,
                      files,
                      new Listening(
                          file,
                          run,
                          Expression.of(host.get(), all),
                          Expression.of(port.get(), all),
                          false))
                      .stream()
                  : List.<Start>of().stream();
            })
        .findFirst();
  }
}
