package network.mandala.runtime;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class HeapShrinkerTest {
  private static final long LIVE = 50;

  private Duration cpu = Duration.ZERO;
  private long heap;

  /** Each minute is its seconds of CPU and the heap at its end. */
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          once after the start         | 1:80 1:50 1:50         | 1
          not while it is busy         | 30:200 6:200           | 0
          once a burst is over         | 1:50 40:300 1:300 1:50 | 2
          not for a little growth      | 1:50 1:60 1:60         | 1
          from the smallest heap since | 1:50 9:30 1:55         | 2
          """)
  void collects(String when, String minutes, int collections) {
    var collected = new ArrayList<Long>();
    var shrinker =
        new HeapShrinker(
            () -> cpu,
            () -> heap,
            () -> {
              collected.add(heap);
              heap = LIVE;
            });

    for (var minute : minutes.split(" ", -1)) {
      cpu = cpu.plusSeconds(Long.parseLong(minute.substring(0, minute.indexOf(':'))));
      heap = Long.parseLong(minute.substring(minute.indexOf(':') + 1));
      shrinker.run();
    }

    assertThat(collected).as(when).hasSize(collections);
  }
}
