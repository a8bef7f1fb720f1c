package network.mandala.operator.agent.decide.plan;

import static org.assertj.core.api.Assertions.assertThat;

import com.code_intelligence.jazzer.junit.FuzzTest;
import com.code_intelligence.jazzer.mutation.annotation.NotNull;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import network.mandala.fuzz.Mutations;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.provider.MethodSource;

class CronExpressionFuzzTest {

  static List<String> inputs() {
    return List.of("5/15 1-5,7 */2 jan-mar/2 mon", "@daily");
  }

  @MethodSource("inputs")
  @FuzzTest
  void isRefusedOrRunsInTheFuture(@NotNull String text) {
    var now = Instant.parse("2026-03-29T00:30:00Z");
    try {
      CronExpression.parse(text)
          .next(now, ZoneId.of("Europe/Berlin"))
          .ifPresent(next -> assertThat(next).isAfter(now));
    } catch (IllegalArgumentException refused) {
      assertThat(refused).isNotInstanceOf(NumberFormatException.class);
    }
  }

  @Test
  void holdsForSeededMutations() {
    Mutations.check(inputs(), this::isRefusedOrRunsInTheFuture);
  }
}
