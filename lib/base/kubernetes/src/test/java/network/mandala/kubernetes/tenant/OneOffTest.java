package network.mandala.kubernetes.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.Map;
import network.mandala.crds.agent.Agent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class OneOffTest {
  @ParameterizedTest
  @CsvSource({
    "0123abcd, release 101, 1",
    "0123abcd, release 100, 0",
    "0123abcd, release, 0",
    "other, release 101, 0",
    "0123abcd, release 99999999999999999999, 0"
  })
  void onlyAWellFormedRequestCountsAndOnlyUntilItsTime(String id, String value, int count) {
    var agent = new Agent();
    agent.getMetadata().setAnnotations(Map.of(OneOff.annotation(id), value));

    assertThat(OneOff.active(agent, Instant.ofEpochSecond(100))).hasSize(count);
  }
}
