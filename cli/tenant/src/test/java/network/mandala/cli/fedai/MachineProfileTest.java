package network.mandala.cli.fedai;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MachineProfileTest {
  @ParameterizedTest
  @CsvSource({
    "1, 1, 49, false, -1, low low low unknown none, 1",
    "4, 8, 50, false, 150, mid mid mid mid none, 2",
    "16, 7, 500, false, 151, high low high low none, 3",
    "64, 32, 499, true, 30, high high mid high present, 16"
  })
  void bandsAndConcurrencyFollowFromTheMachine(
      int cores,
      long memoryGib,
      long diskGib,
      boolean gpu,
      long latencyMs,
      String bands,
      int calls) {
    var profile = new MachineProfile(cores, memoryGib << 30, diskGib << 30, gpu, latencyMs);

    assertThat(profile.bands().valueStream().map(JsonNode::asText))
        .containsExactly(bands.split(" ", -1));
    assertThat(profile.concurrency()).isEqualTo(calls);
  }
}
