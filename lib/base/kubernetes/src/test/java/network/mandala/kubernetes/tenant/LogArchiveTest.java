package network.mandala.kubernetes.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class LogArchiveTest {
  private static final Instant NOW = Instant.parse("2026-03-01T00:00:00Z");
  private static final int LIMIT = 8000;
  private static final LogArchive QUIET =
      LogArchive.of(null).with(new LogArchive.Run("quiet", "p", 0), List.of("once"), NOW, LIMIT);

  @Test
  void aNoisyAgentDisplacesOnlyItsOwnOldestLines() throws IOException {
    var random = new Random(1);
    var archive = QUIET;
    for (int run = 1; run <= 50; run++) {
      var lines =
          Stream.concat(
                  random.longs(random.nextInt(2000)).mapToObj(Long::toString),
                  Stream.of("end " + run))
              .toList();
      archive =
          archive.with(new LogArchive.Run("noisy", "p", run), lines, NOW.plusSeconds(run), LIMIT);
      assertThat(
              archive.entries().values().stream()
                  .mapToInt(value -> Base64.getDecoder().decode(value).length)
                  .sum())
          .isLessThanOrEqualTo(LIMIT);
    }

    assertThat(lines(archive, "quiet")).containsExactly("once");
    assertThat(lines(archive, "noisy")).contains("end 50", "end 49").doesNotContain("end 1");
  }

  @Test
  void aRunIsKeptOnceAndUntilItsExpiry() {
    assertThat(
            QUIET
                .with(
                    new LogArchive.Run("quiet", "p", 0), List.of("once"), NOW.plusSeconds(9), LIMIT)
                .withoutExpired(NOW.minusSeconds(1)))
        .isEqualTo(QUIET);
    assertThat(QUIET.withoutExpired(NOW).entries()).isEmpty();
  }

  @Test
  void aLongerReadingOfARunReplacesTheFirst() throws IOException {
    assertThat(
            lines(
                QUIET.with(
                    new LogArchive.Run("quiet", "p", 0),
                    List.of("once", "and its end"),
                    NOW.plusSeconds(1),
                    LIMIT),
                "quiet"))
        .containsExactly("once", "and its end");
  }

  private static List<String> lines(LogArchive archive, String agent) throws IOException {
    var lines = new ArrayList<String>();
    archive.read(agent, (_, line) -> lines.add(line));
    return lines;
  }
}
