package network.mandala.peer.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Instant;
import java.util.ArrayList;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.event.Level;

class LineLoggerTest {
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TEXT | 1970-01-01T00:00:00.000Z  INFO mvp_node::jobs: Job a [2Jb
          JSON | {"timestamp":"1970-01-01T00:00:00.000Z","level":"INFO","target":"mvp_node::jobs","message":"Job a [2Jb"}
          """)
  void anEntryFromTheLevelOnIsOneLineWithoutControlCharacters(LogFormat format, String line) {
    var lines = new ArrayList<String>();
    var log =
        new LineLogger(
            "network.mandala.scheduler.JobScheduler",
            Level.INFO,
            format,
            () -> Instant.EPOCH,
            lines::add);

    log.debug("hidden");
    log.info("Job {}", "a\n\u001b[2Jb");

    assertThat(lines).containsExactly(line);
  }
}
