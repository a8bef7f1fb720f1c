package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import network.mandala.cli.CommandRun;
import network.mandala.http.Json;

/** Runs commands as a person does: arguments in, exit code and two streams out. */
final class CommandLine {
  static final Path CHECKOUT =
      Path.of(System.getProperty("mandala.home")).toAbsolutePath().normalize();
  private static final long TIMEOUT_SECONDS = 600;

  private CommandLine() {}

  /** How a command ended. */
  record Result(int exitCode, String out, String err) {
    /** The output, after the command has succeeded. */
    String ok() {
      assertThat(exitCode).as("exit code; it said: " + out + err).isZero();
      return out.strip();
    }

    /** Parses the output of a command that has succeeded with {@code -o json}. */
    JsonNode json() {
      try {
        return Json.PLAIN.readTree(ok());
      } catch (JsonProcessingException e) {
        throw new AssertionError("the output is not JSON: " + out, e);
      }
    }

    /** What it said to a person, after it has failed. */
    String failed() {
      assertThat(exitCode).as("exit code; it said: " + out + err).isEqualTo(1);
      assertThat(err)
          .as("a refusal has no stack trace of the command line")
          .doesNotContain("at picocli.");
      return err;
    }
  }

  /** In this JVM, because a new one for each command would take a quarter of the tests' CPU. */
  static Result mandala(String... arguments) {
    var run = CommandRun.of("", asTenant(arguments));
    return new Result(run.exitCode(), run.out(), run.err());
  }

  /** Through {@code ./mandala}, for commands that use the standard streams themselves. */
  static Result mandalaProcess(String... arguments) {
    return mandala(Map.of(), arguments);
  }

  /** Through {@code ./mandala}, with variables of its own. */
  static Result mandala(Map<String, String> environment, String... arguments) {
    var command = new ArrayList<>(List.of(CHECKOUT.resolve("mandala").toString()));
    command.addAll(asTenant(arguments));
    return run(environment, command.toArray(String[]::new));
  }

  /**
   * A tenant's command about a test's project gets only the tenant's role, unless it names a
   * target.
   */
  private static List<String> asTenant(String... arguments) {
    var words = new ArrayList<>(List.of(arguments));
    if (words.getFirst().matches("agent|data|database|domains|job|key|model|quote|runner|spore")
        && words.stream().noneMatch(word -> word.matches("--(remote|provider|kubeconfig).*"))) {
      Pattern.compile(" (?:-p|--project)[ =](\\S+)")
          .matcher(String.join(" ", words))
          .results()
          .map(found -> found.group(1))
          .filter(TestProject.NAMES::contains)
          .findFirst()
          .ifPresent(
              project ->
                  words.add(
                      words.contains("--") ? words.indexOf("--") : words.size(),
                      "--kubeconfig=" + RoleKubeconfig.of(project, "edit")));
    }
    return words;
  }

  static Result run(String... command) {
    return run(Map.of(), command);
  }

  static Result run(Map<String, String> environment, String... command) {
    try {
      var builder = new ProcessBuilder(command);
      builder.environment().putAll(environment);
      Process process = builder.start();
      var err = readInBackground(process.errorReader(StandardCharsets.UTF_8));
      var out = readInBackground(process.inputReader(StandardCharsets.UTF_8));
      if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
        // What it has started holds its streams open.
        process.descendants().forEach(ProcessHandle::destroyForcibly);
        process.destroyForcibly();
        throw new AssertionError(
            List.of(command) + " did not end in " + TIMEOUT_SECONDS + " s: " + err.join());
      }
      return new Result(process.exitValue(), out.join(), err.join());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new AssertionError("interrupted", e);
    }
  }

  /** Not in the common pool: on two cores it has one thread, which the cluster's client needs. */
  private static CompletableFuture<String> readInBackground(BufferedReader reader) {
    return CompletableFuture.supplyAsync(() -> read(reader), task -> Thread.ofVirtual().start(task))
        .orTimeout(TIMEOUT_SECONDS + 60, TimeUnit.SECONDS);
  }

  private static String read(BufferedReader reader) {
    try (reader) {
      return reader.readAllAsString();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
