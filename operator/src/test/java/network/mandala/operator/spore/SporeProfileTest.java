package network.mandala.operator.spore;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

class SporeProfileTest {
  @Test
  void theProfileOfMyceliumsExamplesIsTheDefaultUnlessTheProviderMapsIt() {
    assertThat(SporeProfile.find("demo", Map.of())).contains("");
    assertThat(SporeProfile.find("demo", Map.of("demo", "apparmor/demo")))
        .contains("apparmor/demo");
    assertThat(SporeProfile.find("strict", Map.of())).isEmpty();
  }
}
