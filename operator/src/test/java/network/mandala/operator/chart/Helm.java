package network.mandala.operator.chart;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.testing.Programs;
import org.junit.jupiter.api.Assumptions;

/**
 * The program helm, on the chart of this checkout. Tests are skipped where it is missing, and say
 * so.
 */
public final class Helm {

  static final Path CHART = Path.of("..", "charts", "mandala").toAbsolutePath().normalize();

  static final String LOCAL = CHART.resolve("values-local.yaml").toString();

  private static final YAMLMapper YAML = new YAMLMapper(new YAMLFactory());

  /** Rendering without a cluster has to be told a version: that of the local cluster. */
  private static final String KUBERNETES = "1.34.3";

  record Outcome(int code, String output) {}

  private Helm() {}

  static Outcome run(List<String> arguments) throws IOException, InterruptedException {
    var program = find();
    Assumptions.assumeTrue(
        program.isPresent(), "no helm: run cluster/programs.sh, or put it on the PATH");
    var command = new ArrayList<String>();
    command.add(program.orElseThrow().toString());
    command.addAll(arguments);
    var process = new ProcessBuilder(command).redirectErrorStream(true).start();
    var output = new String(process.getInputStream().readAllBytes(), UTF_8);
    return new Outcome(process.waitFor(), output);
  }

  /** What {@code helm template} says, good or bad. */
  static Outcome template(String... arguments) throws IOException, InterruptedException {
    return template(CHART, arguments);
  }

  private static Outcome template(Path chart, String... arguments)
      throws IOException, InterruptedException {
    var all =
        new ArrayList<>(
            List.of("template", "mandala", chart.toString(), "--namespace", "mandala-system"));
    all.addAll(List.of("--kube-version", KUBERNETES));
    all.addAll(List.of(arguments));
    return run(all);
  }

  /** The objects of a rendering that must succeed. */
  public static List<JsonNode> objects(String... arguments)
      throws IOException, InterruptedException {
    return objects(CHART, arguments);
  }

  static List<JsonNode> objects(Path chart, String... arguments)
      throws IOException, InterruptedException {
    var outcome = template(chart, arguments);
    if (outcome.code() != 0) {
      throw new AssertionError(outcome.output());
    }
    var objects = new ArrayList<JsonNode>();
    try (var documents = YAML.readerFor(JsonNode.class).<JsonNode>readValues(outcome.output())) {
      while (documents.hasNext()) {
        var document = documents.next();
        if (document != null && document.isObject()) {
          objects.add(document);
        }
      }
    }
    return objects;
  }

  static List<JsonNode> ofKind(List<JsonNode> objects, String kind) {
    return objects.stream().filter(object -> object.path("kind").asText().equals(kind)).toList();
  }

  public static JsonNode named(List<JsonNode> objects, String kind, String name) {
    return ofKind(objects, kind).stream()
        .filter(object -> object.at("/metadata/name").asText().equals(name))
        .findFirst()
        .orElseThrow(() -> new AssertionError("no " + kind + " " + name));
  }

  static JsonNode yaml(Path file) throws IOException {
    return yaml(Files.readString(file));
  }

  static JsonNode yaml(String text) throws IOException {
    return YAML.readTree(text);
  }

  private static Optional<Path> find() {
    return Programs.findOptional("helm")
        .or(
            () ->
                Stream.of(System.getenv("PATH").split(":", -1))
                    .map(folder -> Path.of(folder, "helm"))
                    .filter(Files::isExecutable)
                    .findFirst());
  }
}
