package network.mandala.admin.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import network.mandala.crds.testing.Programs;
import network.mandala.legacy.FedAiVariables;
import network.mandala.legacy.LaterVariables;
import network.mandala.legacy.MandalaNodeVariables;
import network.mandala.legacy.Variable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What {@code mandala migrate settings} prints, rendered by Helm with the shipped chart. */
class MigratedValuesIT {
  private static final Path CHART = Path.of("../../charts/mandala");

  @TempDir Path folder;

  @Test
  void aMandalaNodesValuesRender() throws Exception {
    assertThat(render(sample("mandala-node.env")))
        .contains("https://node.example.com", "secretName: mandala-imported-node-key", "18000000");
  }

  @Test
  void aFedAiNodesValuesRender() throws Exception {
    assertThat(render(sample("fed-ai.env")))
        .contains("id: \"007\"", "model: \"no\"", "mostBodyBytes: 2000000")
        .contains("-----BEGIN PUBLIC KEY-----\\nMCow", "mandala-imported-gateway-key");
  }

  @Test
  void oneVariableIsEnough() throws Exception {
    assertThat(render("NODE_PORT=8091")).contains("kind: mock", "allowMock: true");
    assertThat(render("MANDALA_NODE_PORT=7000")).contains("port: 7000");
  }

  @Test
  void theDefaultsOfBothSystemsRenderWhenTheyAreWrittenOut() throws Exception {
    var defaults =
        variables()
            .map(variable -> variable.name() + "=" + variable.fallback())
            .collect(joining("\n"));

    assertThat(render(defaults)).contains("name: mandala-gateway", "name: mandala-bridge");
  }

  @Test
  void theSandboxPolicyRenders() throws Exception {
    var policy =
        """
        NODE_SANDBOX_MODE=restricted
        NODE_SANDBOX_ALLOWED_RUNNERS=llama_cpp,vllm
        NODE_SANDBOX_ALLOWED_ENDPOINTS=http://llama.models:8080,http://allowed.models
        """;

    assertThat(render(sample("fed-ai.env") + policy)).contains("http://allowed.models");
  }

  @Test
  void everyCounterpartIsAValueOfTheChart() throws IOException {
    var values =
        Serialization.unmarshal(Files.readString(CHART.resolve("values.yaml")), JsonNode.class);

    assertThat(variables().map(Variable::chartValue).filter(path -> !path.isEmpty()))
        .allMatch(path -> !values.at("/" + path.replace('.', '/')).isMissingNode());
  }

  @Test
  void theLogLevelReachesEveryProcess() throws Exception {
    var rendered = render(sample("mandala-node.env") + sample("fed-ai.env"));

    assertThat(rendered.lines().filter(line -> line.contains("MANDALA_LOG_LEVEL, value: DEBUG")))
        .hasSize(6);
  }

  private static Stream<Variable<?>> variables() {
    return Stream.of(
            FedAiVariables.ALL,
            MandalaNodeVariables.ALL,
            LaterVariables.FED_AI,
            LaterVariables.MANDALA_NODE)
        .flatMap(List::stream);
  }

  private static String sample(String name) throws IOException {
    return Files.readString(SettingsCommandTest.SAMPLES.resolve(name));
  }

  private String render(String variables) throws IOException, InterruptedException {
    var printed = SettingsCommandTest.migrate(Files.writeString(folder.resolve(".env"), variables));
    var values = Files.writeString(folder.resolve("values.yaml"), printed.ok());
    var helm =
        new ProcessBuilder(
                Programs.findOptional("helm").map(Path::toString).orElse("helm"),
                "template",
                "mandala",
                CHART.toString(),
                "--kube-version=1.34.3",
                "--set=crds.install=false,network.enabled=true",
                "--values=" + values)
            .redirectErrorStream(true)
            .start();
    var said = new String(helm.getInputStream().readAllBytes(), UTF_8);
    assertThat(helm.waitFor()).as(said).isZero();
    return said;
  }
}
