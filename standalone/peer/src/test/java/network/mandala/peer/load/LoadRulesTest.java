package network.mandala.peer.load;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LoadRulesTest {
  @ParameterizedTest
  @CsvSource({
    // rules, total MiB, available MiB, job MiB, processor percent
    "SHEDDING,  10000, 9000,    0, 10, Accept[]",
    "SHEDDING,   1000,  512,    0, 10, Accept[]",
    "SHEDDING,   1000,  511,    0, 10, Reject[why=less than 512 MiB are available]",
    "DEFERRING, 10000,  511,    0, 99, Reject[why=less than 512 MiB are available]",
    "SHEDDING,  10000, 9000, 9000, 10, Accept[]",
    "DEFERRING, 10000, 9000, 9001, 10, Reject[why=the job needs more than is available]",
    "SHEDDING,  10000, 1499,    0, 99, Reject[why=more than 85% is in use]",
    "DEFERRING, 10000, 1499,    0, 99, Defer[priority=-5]",
    "SHEDDING,  10000, 1500,    0, 96, Throttle[delay=PT1S]",
    "SHEDDING,  10000, 1500,    0, 95, Throttle[delay=PT0.5S]",
    "SHEDDING,  10000, 1999,    0, 10, Throttle[delay=PT0.5S]",
    "SHEDDING,  10000, 2000,    0, 95, Accept[]"
  })
  void theFirstRuleThatMatchesDecides(
      LoadRules rules, long total, long available, long job, double cpu, String decision) {
    assertThat(rules.decide(new LoadReading(total << 20, available << 20, cpu), job << 20))
        .hasToString(decision);
  }
}
