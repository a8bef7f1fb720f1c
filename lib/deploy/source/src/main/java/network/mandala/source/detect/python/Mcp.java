package network.mandala.source.detect.python;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.text.ShellWords;

/** Servers of the Model Context Protocol. Without more they only speak on standard input. */
final class Mcp {
  private static final Set<String> NAMES = Set.of("FastMCP", "MCPServer");
  private static final Pattern REGISTERS =
      Pattern.compile("\\.(?:add_)?(?:tool|resource|prompt)\\b|\\.mount\\(");
  private static final String RUNS = "\\w+\\.run(?:_async|_http_async|_streamable_http_async)?";
  private static final Pattern MODULE = Pattern.compile("[A-Za-z_]\\w*+(?:\\.[A-Za-z_]\\w*+)*+");

  /** Without such a statement at its top level, a file only defines its functions. */
  private static final Pattern STARTS =
      Pattern.compile("(?m)^(?:(?:if|try|with|while|match)\\b|(?!logg(?:er|ing)\\.)[\\w.]++\\()");

  private static final String PORT = "port=int(os.environ[\"PORT\"])";

  private Mcp() {}

  /** A server, with the file that makes it and its name there. */
  private record Server(PythonFile file, String name, Call made) {}

  /** The start of a file that makes a server, or that gives an imported one its tools. */
  static Optional<Start> start(PythonFile file, PythonFiles files) {
    return madeIn(file)
        .or(() -> completedBy(file, files))
        .map(
            server ->
                byItself(file, files, server.made()).orElseGet(() -> served(file, server, files)));
  }

  /** Whether the server that {@code maker} makes would lack tools without {@code main}. */
  static boolean needs(PythonFile maker, PythonFile main, PythonFiles files) {
    return madeIn(maker).isPresent()
        && completedBy(main, files).filter(server -> server.file() == maker).isPresent();
  }

  /** Whether it runs a server itself, unlike a script that only uses one. */
  static boolean runsServer(PythonFile file) {
    return file.calls(RUNS).stream()
        .anyMatch(call -> !call.target().matches("(asyncio|anyio|subprocess)\\.run"));
  }

  /** Whether a file uses what only version 1 of the package mcp has. */
  static boolean isFirstVersion(String path, String text) {
    return text.contains("mcp.server.fastmcp")
        || text.contains("mcp.server.FastMCP")
        || (text.contains("FastMCP") && new PythonFile(path, text).imports("mcp.server.FastMCP"));
  }

  private static Optional<Server> madeIn(PythonFile file) {
    if (!file.importsAny(Set.of("mcp", "mcp.server", "mcp.server.fastmcp", "fastmcp"))) {
      return Optional.empty();
    }
    return file.values().entrySet().stream()
        .flatMap(
            one ->
                one.getValue().call().filter(call -> NAMES.contains(call.name())).stream()
                    .map(call -> new Server(file, one.getKey(), call)))
        .findFirst();
  }

  private static Optional<Server> completedBy(PythonFile main, PythonFiles files) {
    if (main.mainBlock().isEmpty() && main.calls(RUNS).isEmpty()) {
      return Optional.empty();
    }
    var all = files.withImports(main);
    return all.stream()
        .flatMap(file -> madeIn(file).stream())
        .findFirst()
        .filter(_ -> Listening.of(all).isEmpty())
        .filter(
            server -> {
              var own = Set.copyOf(files.withImports(server.file()));
              return all.stream()
                  .anyMatch(file -> !own.contains(file) && REGISTERS.matcher(file.code()).find());
            });
  }

  private static Start served(PythonFile main, Server server, PythonFiles files) {
    var maker = server.file();
    if (main == maker && maker.imports("fastmcp")) {
      return Start.of(
          "fastmcp run "
              + ShellWords.quote(maker.path() + ":" + server.name())
              + " --transport http --host 0.0.0.0 --port $PORT",
          maker.path());
    }
    var root = files.module(main.path()).root();
    // The first version takes the address from its settings, and only knows local host names.
    // Before 1.10 those settings refuse an assignment to transport_security.
    var run =
        isFirstVersion(maker.path(), maker.code())
            ? "vars(%1$s.settings).update(host=\"0.0.0.0\", %2$s, transport_security=None); %1$s.run(\"streamable-http\")"
            : "%1$s.run(\"streamable-http\", host=\"0.0.0.0\", %2$s)";
    var program =
        "import os; %s%s; %s"
            .formatted(
                toolsOf(main, maker, files)
                    .map(file -> importOf(PythonFiles.name(file.path(), root)) + "; ")
                    .collect(Collectors.joining()),
                importOf(PythonFiles.name(maker.path(), root), server.name()),
                run.formatted(server.name(), PORT));
    var start =
        Start.of(Served.inRoot(root, "python -c " + ShellWords.quote(program)), main.path());
    return main == maker || (onlyRuns(main) && !hasDotInName(main))
        ? start
        : start.noting(
            ("Warning: the MCP server is started over HTTP without what %s does before it runs it, so tools that are"
                    + " added there are missing. Let that file serve streamable-http on 0.0.0.0 and PORT.")
                .formatted(main.path()));
  }

  private static String importOf(String module) {
    return MODULE.matcher(module).matches()
        ? "import " + module
        : "__import__(%s)".formatted(literal(module));
  }

  private static String importOf(String module, String name) {
    return MODULE.matcher(module).matches()
        ? "from %s import %s".formatted(module, name)
        : "%2$s = __import__(%1$s, fromlist=[\"%2$s\"]).%2$s".formatted(literal(module), name);
  }

  private static String literal(String text) {
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }

  /** Python takes the part before such a dot for a package. */
  private static boolean hasDotInName(PythonFile file) {
    return file.path().substring(file.path().lastIndexOf('/') + 1).matches(".*\\..*\\.py");
  }

  /** A file without a main block would serve standard input as soon as it is imported. */
  private static Stream<PythonFile> toolsOf(PythonFile main, PythonFile maker, PythonFiles files) {
    if (main == maker) {
      return Stream.empty();
    }
    return main.mainBlock().isPresent() && !hasDotInName(main)
        ? Stream.of(main)
        : main.imports().stream()
            .flatMap(one -> files.of(main, one).stream())
            .filter(file -> file != maker)
            .distinct();
  }

  private static boolean onlyRuns(PythonFile main) {
    var skipped = new PythonFile(main.path(), main.mainBlock().orElse(main.code()));
    return skipped.calls("[\\w.]+").stream()
        .allMatch(call -> call.target().matches(RUNS + "|print|logg(er|ing)\\.\\w+"));
  }

  /** When the file says itself that others reach it over HTTP. */
  private static Optional<Start> byItself(PythonFile file, PythonFiles files, Call made) {
    var all = files.withImports(file);
    if (!STARTS.matcher(file.code()).find()) {
      return Optional.empty();
    }
    return file.calls(RUNS).stream()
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
