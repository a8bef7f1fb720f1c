package network.mandala.runtime.http;

import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class DrainTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource({
    "no request came,                 5,  5, 0",
    "a request came a second ago,     5,  1, 4",
    "requests have stopped,           9,  5, 0",
    "the limit is nearer than quiet, 13,  0, 2",
    "requests never stop,            15,  0, 0"
  })
  void itLastsUntilRequestsStopAndAtMostThreePeriods(
      String why, int sinceStart, int sinceLastRequest, int left) {
    assertThat(
            new Drain(ofSeconds(5)).remaining(ofSeconds(sinceStart), ofSeconds(sinceLastRequest)))
        .isEqualTo(ofSeconds(left));
  }
}
