package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.util.Map;
import network.mandala.crds.project.Namespaces;
import network.mandala.crds.runner.Runner;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.ResourceLock;

/** With the demo's own model and question. */
@Order(TestCluster.LONG_RUNNING)
@ResourceLock(TinyModel.PAYER)
class DemoIT {
  private static final String MODEL = "ibm-granite/granite-4.0-350m";

  @RegisterExtension static final TinyModel TINY = new TinyModel();

  @AfterAll
  static void deleteTheAgentAndItsRunner() {
    mandala("agent", "delete", "assistant", "--project", TinyModel.PAYER);
    TestCluster.client()
        .resources(Runner.class)
        .inNamespace(Namespaces.ofProject(TinyModel.PROJECT))
        .list()
        .getItems()
        .stream()
        .filter(runner -> runner.getSpec().model().id().equals(MODEL))
        .forEach(runner -> TestCluster.delete(TestCluster.client().resource(runner)));
  }

  @Test
  void anAgentCallsAToolWithAModelOfTheHubAndBothAreCharged() throws IOException {
    var result = new ObjectMapper().readTree(CommandLine.mandalaProcess("demo", "-o", "json").ok());

    assertThat(result.at("/toolCalls/0").asText())
        .matches("current_time.*Asia/Tokyo.*\\d:\\d\\d [AP]M");
    assertThat(result.path("answer").asText()).isNotBlank();
    assertThat(result.at("/bill/tokensSatoshis").asLong()).isPositive();
    assertThat(result.at("/bill/hostingSatoshis").asLong()).isPositive();
    assertThat(result.at("/bill/costs/agents"))
        .anyMatch(
            line ->
                line.path("agent").asText().equals("assistant")
                    && line.at("/satoshisByPart/models").asLong() > 0);
    assertThat(result.at("/bill/entries").findValuesAsText("reason"))
        .anyMatch(reason -> reason.endsWith("written by " + MODEL));
  }

  @Test
  void withoutTheHubItSaysSoAndTheTestModelStays() {
    var said =
        mandala(Map.of("HF_ENDPOINT", "https://127.0.0.1:1"), "demo", "--model", "any/model")
            .failed();

    assertThat(said).contains("the model hub cannot be reached", "The test model stays");
    assertThat(mandala("infer", "--model", TinyModel.ID, "hello").ok()).isNotBlank();
  }
}
