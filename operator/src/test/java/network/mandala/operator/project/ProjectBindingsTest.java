package network.mandala.operator.project;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import network.mandala.operator.config.OperatorConfig;
import network.mandala.runtime.config.ConfigReader;
import org.junit.jupiter.api.Test;

class ProjectBindingsTest {

  @Test
  void theMarketIsBoundOnlyInTheProjectsThatPay() {
    var config =
        OperatorConfig.read(
            new ConfigReader("market: {projects: [network], namespace: mandala}", Map.of()));

    assertThat(ProjectBindings.desired("other", config)).isEmpty();
    assertThat(ProjectBindings.desired("network", config))
        .singleElement()
        .satisfies(
            binding -> {
              assertThat(binding.getMetadata().getNamespace()).isEqualTo("mandala-project-network");
              assertThat(binding.getRoleRef().getName()).isEqualTo("mandala-market-tenant");
              assertThat(binding.getSubjects())
                  .extracting(subject -> subject.getNamespace() + "/" + subject.getName())
                  .containsExactly("mandala/mandala-market");
            });
  }
}
