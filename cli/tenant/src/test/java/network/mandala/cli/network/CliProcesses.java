package network.mandala.cli.network;

import static network.mandala.p2p.testing.Hosts.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import network.mandala.cli.CommandRun;
import network.mandala.cli.Main;
import network.mandala.p2p.P2pProgram;

/** Runs commands as processes of their own, with a configuration folder and no cluster. */
public final class CliProcesses implements AutoCloseable {
  private final Path home;
  private final Map<String, String> environment = new HashMap<>();
  private final List<Process> started = new ArrayList<>();

  private Path folder = Path.of("");

  public CliProcesses(Path home) throws IOException {
    this.home = home;
    environment.put("XDG_CONFIG_HOME", home.toString());
    environment.put("KUBECONFIG", "/nowhere");
    environment.put("MANDALA_P2P", P2pProgram.find().toString());
    environment.put("MANDALA_BOOTSTRAP", "");
    environment.put("MANDALA_PROJECT", "");
  }

  public CliProcesses with(String variable, String value) {
    environment.put(variable, value);
    return this;
  }

  /** Later commands run in this folder. */
  public void enter(Path other) {
    folder = other;
  }

  public Path config() {
    return home.resolve("mandala");
  }

  /** Words are separated by spaces. */
  public CommandRun run(String words, String... more) {
    return start("", words, more).end();
  }

  public Running start(String input, String words, String... more) {
    var command = new ArrayList<String>();
    command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
    command.addAll(
        List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Dstdout.encoding=UTF-8"));
    command.addAll(List.of("-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote"));
    command.addAll(List.of("-cp", System.getProperty("java.class.path"), Main.class.getName()));
    command.addAll(List.of(words.split(" ")));
    command.addAll(List.of(more));
    try {
      var out = Files.createTempFile(home, "out", null);
      var err = Files.createTempFile(home, "err", null);
      var builder =
          new ProcessBuilder(command).redirectOutput(out.toFile()).redirectError(err.toFile());
      builder.directory(folder.toAbsolutePath().toFile());
      builder.environment().putAll(environment);
      var process = builder.start();
      started.add(process);
      try (var in = process.getOutputStream()) {
        in.write(input.getBytes(StandardCharsets.UTF_8));
      }
      return new Running(process, out, err);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public void close() {
    started.forEach(Process::destroyForcibly);
  }

  /** A command that may not have ended. */
  public record Running(Process process, Path out, Path err) {
    public String progress() {
      return read(err);
    }

    public CommandRun end() {
      try {
        boolean ended = process.waitFor(PATIENCE.toSeconds() * 3, TimeUnit.SECONDS);
        assertThat(ended).as("ended; it said: %s", progress()).isTrue();
        return new CommandRun(process.exitValue(), read(out), progress());
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw new AssertionError(e);
      }
    }

    private static String read(Path file) {
      try {
        return Files.readString(file);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
