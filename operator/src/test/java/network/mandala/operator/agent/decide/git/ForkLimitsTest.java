package network.mandala.operator.agent.decide.git;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.http.Json;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ForkLimitsTest {
  @ParameterizedTest
  @CsvSource({"2Gi, 2Gi", "11Gi, ''", "1Ti, ''"})
  void aForkGetsNoLargerVolumeThanTheDefault(String asked, String kept) {
    var spec = Json.object();
    spec.putObject("storage").put("size", asked);

    ForkLimits.apply(spec);

    assertThat(spec.at("/storage/size").asText()).isEqualTo(kept);
  }
}
