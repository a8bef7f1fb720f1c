package network.mandala.tests.e2e;

import static network.mandala.tests.e2e.CommandLine.mandala;
import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Container;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The shortest way through the whole system. */
class JourneyIT {
  @RegisterExtension static final TestProject SHOP = new TestProject("journey");
  @RegisterExtension static final TestProject OTHER = new TestProject("other");

  @Test
  void aPushedAgentAnswersIsIsolatedAndIsCharged() {
    var url = push(SHOP, Sources.example("hello-node"));
    assertThat(Web.get(url).body()).startsWith("Hello from hello-node!");
    assertThat(
            SHOP.pods("hello-node").stream()
                .flatMap(pod -> pod.getSpec().getInitContainers().stream())
                .map(Container::getImage))
        .as("the images of its build")
        .isNotEmpty()
        .noneMatch(image -> image.endsWith("-build"));
    assertThat(SHOP.pods("hello-node"))
        .as("each begins with the wait for its network policies")
        .extracting(pod -> pod.getSpec().getInitContainers().getFirst())
        .allMatch(
            first ->
                first.getName().equals("network") || first.getArgs().contains("--await-policies"));

    var probe = "/connect?port=80&host=hello-node." + SHOP.namespace();
    assertThat(get(push(SHOP, Sources.test("prober")), probe)).isEqualTo("open");
    assertThat(get(push(OTHER, Sources.test("prober")), probe)).isEqualTo("shut");

    TestCluster.await()
        .pollInterval(Duration.ofSeconds(5))
        .untilAsserted(
            () ->
                assertThat(
                        mandala("ledger", "entries", SHOP.name(), "--kind", "debit", "-o", "json")
                            .json())
                    .anyMatch(entry -> entry.path("satoshis").asLong() < 0));
    assertThat(Receipts.countVerified(SHOP)).isPositive();
    mandala("ledger", "audit").ok();
  }

  private static String push(TestProject project, Path folder) {
    return mandala("agent", "push", folder.toString(), "--project", project.name()).ok();
  }

  private static String get(String url, String path) {
    return Web.get(URI.create(url).resolve(path).toString()).body();
  }
}
