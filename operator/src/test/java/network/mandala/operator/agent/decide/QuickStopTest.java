package network.mandala.operator.agent.decide;

import static org.assertj.core.api.Assertions.assertThat;

import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class QuickStopTest {

  @ParameterizedTest
  @CsvSource({
    "ports: [3000], true",
    "storage: {}, false",
    "storage: {retain: keep}, false",
    "terminationGraceSeconds: 330, false",
    "ports: [], false"
  })
  void aProgramThatMayHaveSomethingToFinishKeepsItsTime(String field, boolean quick) {
    var spec = AnAgent.asking("{source: {image: a}, " + field + "}").observed().spec();

    assertThat(AgentDeletion.mayEndAtOnce(spec)).isEqualTo(quick);
  }
}
