package network.mandala.operator.agent.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.time.ZoneId;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CronExpressionTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          0 7 * * *        | Etc/UTC       | 2026-03-01T06:59:59Z | 2026-03-01T07:00:00Z
          0 7 * * *        | Etc/UTC       | 2026-03-01T07:00:00Z | 2026-03-02T07:00:00Z
          0 7 * * *        | Europe/Lisbon | 2026-07-01T12:00:00Z | 2026-07-02T06:00:00Z
          */20 8-9 * * *   | Etc/UTC       | 2026-03-01T08:41:00Z | 2026-03-01T09:00:00Z
          5,35 * * * *     | Etc/UTC       | 2026-03-01T08:06:00Z | 2026-03-01T08:35:00Z
          10/20 * * * *    | Etc/UTC       | 2026-03-01T08:31:00Z | 2026-03-01T08:50:00Z
          0 0 * * mon-fri  | Etc/UTC       | 2026-03-06T12:00:00Z | 2026-03-09T00:00:00Z
          0 0 1 JAN *      | Etc/UTC       | 2026-03-06T12:00:00Z | 2027-01-01T00:00:00Z
          0 0 13 * 5       | Etc/UTC       | 2026-03-01T00:00:00Z | 2026-03-06T00:00:00Z
          0 0 */2 * 1      | Etc/UTC       | 2026-03-02T00:00:00Z | 2026-03-03T00:00:00Z
          0 0 29 2 *       | Etc/UTC       | 2026-03-01T00:00:00Z | 2028-02-29T00:00:00Z
          @weekly          | Etc/UTC       | 2026-03-02T00:00:00Z | 2026-03-08T00:00:00Z
          30 1 * * *       | Europe/Lisbon | 2026-03-28T12:00:00Z | 2026-03-30T00:30:00Z
          """)
  void theNextTime(String cron, String zone, Instant after, Instant next) {
    assertThat(CronExpression.parse(cron).next(after, ZoneId.of(zone))).contains(next);
  }

  @Test
  void aDayThatDoesNotExistNeverComes() {
    assertThat(CronExpression.parse("0 0 31 2 *").next(Instant.EPOCH, ZoneId.of("Etc/UTC")))
        .isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          60 7 * * *     | the minute is 60, but must be 0 to 59
          0 24 * * *     | the hour is 24, but must be 0 to 23
          0 7 0 * *      | the day is 0, but must be 1 to 31
          0 7 * MAI *    | the month is MAI, but must be 1 to 12
          0 7 * * 7      | the weekday is 7, but must be 0 to 6
          */0 7 * * *    | the minute is */0, but must be 0 to 59
          9-5 7 * * *    | the minute is 9-5, but must be 0 to 59
          1--5 7 * * *   | the minute is 1--5, but must be 0 to 59
          1, 7 * * *     | the minute is 1,, but must be 0 to 59
          * * * *        | it has 4 fields, not 5
          """)
  void whatIsWrongIsNamed(String cron, String message) {
    assertThatThrownBy(() -> CronExpression.parse(cron)).hasMessage(message);
  }
}
