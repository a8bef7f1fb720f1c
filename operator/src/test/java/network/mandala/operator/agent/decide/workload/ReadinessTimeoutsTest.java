package network.mandala.operator.agent.decide.workload;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import network.mandala.operator.agent.AnAgent;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReadinessTimeoutsTest {

  /** The installation's rollout timeout is 300 seconds. */
  @ParameterizedTest(name = "{0}: start {1}, rollout {2}, silence {3}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          {}                                    |  300 |  300 |  20
          {healthCheck: {}}                     |  300 |  300 |  20
          {healthCheck: {startupSeconds: 10}}   |   10 |  300 |  20
          {healthCheck: {startupSeconds: 120}}  |  120 |  300 | 120
          {healthCheck: {startupSeconds: 270}}  |  270 |  330 | 270
          {healthCheck: {startupSeconds: 3600}} | 3600 | 3660 | 3600
          """)
  void aSlowStartIsWaitedFor(String spec, int start, int rollout, int silence) {
    var content = AnAgent.asking(spec).target("a").content();
    var settings = Duration.ofMinutes(5);

    assertThat(ReadinessTimeouts.startup(content, settings)).hasSeconds(start);
    assertThat(ReadinessTimeouts.rollout(content, settings)).hasSeconds(rollout);
    assertThat(ReadinessTimeouts.untilReported(content)).hasSeconds(silence);
  }
}
