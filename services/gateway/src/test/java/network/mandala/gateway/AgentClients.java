package network.mandala.gateway;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import network.mandala.gateway.testing.Calls;
import org.junit.jupiter.api.Assumptions;

/**
 * The published Python clients, as {@code clients/tool_calls.py} uses them. Their packages are
 * installed once for each list of them; later runs need no registry.
 */
final class AgentClients {
  private static final int MINUTES = 10;
  private static final Path SOURCES = Path.of("src/test/clients");
  private static final Path INSTALLED = Path.of("target/python-clients");

  private AgentClients() {}

  /** What each client came to with a tool, streamed and not. */
  static List<JsonNode> run(String url, String key, String model) throws IOException {
    install();
    var process =
        new ProcessBuilder(
                INSTALLED.resolve("bin/python").toString(),
                SOURCES.resolve("tool_calls.py").toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT)
            .start();
    try (var in = process.outputWriter(StandardCharsets.UTF_8)) {
      var asked =
          JsonNodeFactory.instance.objectNode().put("url", url).put("key", key).put("model", model);
      in.write(asked + "\n");
    }
    var answers = new ArrayList<JsonNode>();
    try (var out = process.inputReader(StandardCharsets.UTF_8)) {
      for (var line = out.readLine(); line != null; line = out.readLine()) {
        answers.add(Calls.json(line));
      }
    } finally {
      process.destroy();
    }
    return answers;
  }

  private static void install() throws IOException {
    var list = SOURCES.resolve("requirements.txt");
    var done = INSTALLED.resolve("requirements.txt");
    if (Files.exists(done) && Files.mismatch(done, list) < 0) {
      return;
    }
    Files.createDirectories(INSTALLED);
    Assumptions.assumeTrue(
        succeeds("python3", "-m", "venv", "--clear", INSTALLED.toString()),
        "there is no Python with venv on this machine");
    if (!succeeds(
        INSTALLED.resolve("bin/pip").toString(), "install", "--quiet", "-r", list.toString())) {
      throw new IOException("pip install failed: see " + log());
    }
    Files.copy(list, done, StandardCopyOption.REPLACE_EXISTING);
  }

  private static Path log() {
    return Path.of("target/python-clients.log");
  }

  private static boolean succeeds(String... command) {
    try {
      var process =
          new ProcessBuilder(command)
              .redirectErrorStream(true)
              .redirectOutput(log().toFile())
              .start();
      if (process.waitFor(MINUTES, TimeUnit.MINUTES)) {
        return process.exitValue() == 0;
      }
      process.destroy();
      return false;
    } catch (IOException e) {
      return false;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return false;
    }
  }
}
