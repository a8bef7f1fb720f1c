package network.mandala.cli.agent;

import java.util.List;
import network.mandala.tenant.api.request.ProgramChoice;
import network.mandala.terminal.Failure;
import picocli.CommandLine.Option;

/** Options about the program in a folder, where its files say nothing or something else. */
final class ProgramOptions {
  @Option(
      names = "--runtime",
      paramLabel = "RUNTIME",
      description = "${COMPLETION-CANDIDATES}. Default: detected from the files.")
  private Runtime runtime;

  @Option(
      names = "--runtime-version",
      paramLabel = "VERSION",
      description =
          "Version of the language, such as 3.12 or 22. Default: detected from the files.")
  private String runtimeVersion;

  @Option(
      names = "--dir",
      paramLabel = "FOLDER",
      description =
          "Subfolder of the program, in a repository with several. Its local dependencies"
              + " are included.")
  private String directory;

  @Option(
      names = "--entry",
      paramLabel = "FILE",
      description = "Entry file. Default: detected from the files.")
  private String entry;

  @Option(
      names = "--command",
      paramLabel = "COMMAND",
      description =
          "Start command, in shell syntax; it may use $PORT. Default: a Procfile, the "
              + "start script of package.json, or the framework's standard command.")
  private String command;

  @Option(
      names = "--build",
      paramLabel = "COMMAND",
      description = "Build command, run after the dependencies are installed; \"\" for none.")
  private String build;

  @Option(
      names = "--builder",
      paramLabel = "IMAGE",
      description =
          "Build with this Cloud Native Buildpacks builder, such as heroku/builder:24. "
              + "For languages that --runtime lacks.")
  private String builder;

  @Option(
      names = "--port",
      paramLabel = "PORT",
      description = "Port to listen on, passed in the variable PORT (default 8080).")
  private List<Integer> ports;

  @Option(
      names = "--no-port",
      description = "Run a bot or worker without a port. It is healthy while it runs.")
  private boolean noPort;

  /** What can be built from a folder; spelled as in the resource. */
  enum Runtime {
    node,
    python,
    go,
    rust,
    ruby,
    java,
    php,
    dotnet,
    // A word of Java itself, so it cannot be a name here as it is.
    statics,
    docker;

    @Override
    public String toString() {
      return this == statics ? "static" : name();
    }
  }

  ProgramChoice choice() {
    if (noPort && ports != null) {
      throw new Failure("--port and --no-port exclude each other: leave one out");
    }
    return new ProgramChoice(
        runtime == null ? null : runtime.toString(),
        runtimeVersion,
        directory == null ? null : directory.replaceAll("^(\\./)+|/+$", ""),
        entry,
        build != null && build.isBlank() ? "true" : build,
        command,
        noPort ? List.of() : ports,
        builder);
  }
}
