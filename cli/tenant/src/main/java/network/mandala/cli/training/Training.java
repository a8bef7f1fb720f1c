package network.mandala.cli.training;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import network.mandala.cli.Main;
import network.mandala.cli.connection.DefaultProject;
import network.mandala.cli.connection.FolderLinks;
import network.mandala.terminal.file.FileModes;

/**
 * Runs common commands against stand-ins on loopback, so that the JVM sees the classes they need.
 * The launchers start it with {@code -XX:AOTCacheOutput} and a folder for its files. With {@code
 * --check} after the folder, it tries a release on a system: it prints the output, and fails if a
 * command does.
 */
public final class Training {
  private Training() {}

  public static void main(String[] arguments)
      throws IOException, GeneralSecurityException, InterruptedException {
    boolean checks = List.of(arguments).contains("--check");
    var out =
        checks
            ? new PrintWriter(System.out, true, StandardCharsets.UTF_8)
            : new PrintWriter(Writer.nullWriter());
    var codes = run(Path.of(arguments[0]).toAbsolutePath(), out);
    out.flush();
    // The last command is meant to fail.
    boolean failed = codes.stream().limit(codes.size() - 1L).anyMatch(code -> code != 0);
    Main.exit(checks && failed ? 1 : 0);
  }

  /** Returns the exit codes of the commands. */
  static List<Integer> run(Path folder, PrintWriter out)
      throws IOException, GeneralSecurityException, InterruptedException {
    var program = Files.createDirectories(folder.resolve("shop"));
    Files.writeString(program.resolve("package.json"), "{\"scripts\": {\"start\": \"node a.js\"}}");
    Files.writeString(program.resolve("a.js"), "require('node:http').createServer().listen(8080)");
    var key = folder.resolve("key");
    FileModes.createPrivate(key, "01".repeat(32).getBytes(StandardCharsets.US_ASCII));
    var commands = new ArrayList<Stream<String>>();
    try (var registry = new StandInRegistry();
        var cluster = new StandInCluster(folder, registry.host());
        var bridge = new StandInBridge()) {
      var kubeconfig = List.of("--kubeconfig", cluster.kubeconfig().toString());
      // Under emulation, the first TLS handshake can outlast the connection's timeout.
      execute(
          folder,
          new PrintWriter(Writer.nullWriter()),
          at(kubeconfig, "project", "list").toArray(String[]::new));
      for (var target :
          List.of(kubeconfig, List.of("--remote", bridge.url(), "--key-file", key.toString()))) {
        commands.add(at(target, "agent", "list"));
        commands.add(at(target, "agent", "list", "--project", "demo", "-o", "json"));
        commands.add(at(target, "project", "list"));
      }
      commands.add(Stream.of("agent", "plan", program.toString()));
      commands.add(at(kubeconfig, "agent", "push", program.toString(), "-p", "demo"));
      // For the classes of a failure.
      commands.add(at(kubeconfig, "agent", "push", program.toString(), "-p", "nobody"));
      return commands.stream()
          .map(words -> execute(folder, out, words.toArray(String[]::new)))
          .toList();
    }
  }

  private static Stream<String> at(List<String> target, String... words) {
    return Stream.concat(Stream.of(words), target.stream());
  }

  private static int execute(Path folder, PrintWriter out, String[] arguments) {
    return Main.commandLine(arguments)
        .setDefaultValueProvider(new DefaultProject(Map.of(), new FolderLinks(folder)))
        .setOut(out)
        .setErr(out)
        .execute(arguments);
  }
}
