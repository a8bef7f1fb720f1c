package network.mandala.tests.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs the commands in each example's header. HelloIT and GuestbookIT push the other examples. */
@Order(TestCluster.LONG_RUNNING)
class ExamplesIT {
  private static final Pattern COMMAND = Pattern.compile("(?m)^(?:#|//)(?:   |\t)(.*)$");

  /** Keeps the examples out of a developer's own projects. */
  @RegisterExtension static final TestProject PROJECT = new TestProject("examples");

  @RegisterExtension static final TinyModel TINY = new TinyModel();

  private static final Map<String, String> OUTPUTS =
      Map.of(
          "manifests/project.yaml", "-shop condition met",
          "manifests/project-with-agent.yaml", "/stall condition met",
          "manifests/agent-image.yaml", "/greeter condition met",
          "manifests/agent-artifact.yaml", "/helper condition met",
          "manifests/runner.yaml", "/minilm condition met",
          "manifests/job.yaml", "/greeting condition met\\s+\\S",
          "manifests/spore.yaml", "\"message\":\"Hello from billing\"",
          "spores/frontend/main.go", "<h1>Hello from frontend</h1>",
          "paid-api/index.js", "(?s) 402\\s.*\"words\":2,\"caller\":\"token:",
          "assistant/index.js", "localhost:\\d+/?\\s+\\S");

  @TempDir private Path folder;

  static Stream<String> examples() {
    return Stream.concat(
            OUTPUTS.keySet().stream(),
            Stream.of(Sources.example("manifests").toFile().list())
                .map(file -> "manifests/" + file))
        .distinct()
        .sorted();
  }

  @ParameterizedTest
  @MethodSource("examples")
  void anExampleWorksAsItsHeaderSaysInANewProject(String example) throws IOException {
    var prefix = PROJECT.name() + "-" + examples().toList().indexOf(example);
    copyExamples(prefix);
    var commands =
        COMMAND
            .matcher(Files.readString(folder.resolve("examples").resolve(example)))
            .results()
            .map(line -> line.group(1))
            .collect(Collectors.joining("\n"));

    var output =
        CommandLine.run(
                "bash",
                "-euo",
                "pipefail",
                "-c",
                "eval \"$(\"$0/mandala\" env)\"; cd \"$1\"\n" + commands,
                CommandLine.CHECKOUT.toString(),
                folder.toString())
            .ok();

    assertThat(output).containsPattern(OUTPUTS.get(example));
  }

  /** The examples together would request a large part of the node's CPUs. */
  @AfterEach
  void deleteTheProjectsOfTheExample() {
    TestProject.delete(PROJECT.name() + "-");
  }

  /**
   * With other project names, and the image that the headers name for a cluster without Docker Hub.
   */
  private void copyExamples(String prefix) throws IOException {
    try (var files = Files.walk(Sources.example(""))) {
      for (var file : files.filter(Files::isRegularFile).toList()) {
        Sources.write(
            folder.resolve(CommandLine.CHECKOUT.relativize(file)),
            Files.readString(file, StandardCharsets.ISO_8859_1)
                .replaceAll("\\b(shop|market)\\b", prefix + "-$1")
                .replaceAll("(?<=--project |\\.)demo\\b", PROJECT.name())
                .replace("docker.io/library/node:22-slim", "10.43.0.20:5000/mandala/node:22"));
      }
    }
  }
}
