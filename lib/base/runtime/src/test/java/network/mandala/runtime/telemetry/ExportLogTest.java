package network.mandala.runtime.telemetry;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.logging.Level;
import java.util.logging.Logger;
import org.junit.jupiter.api.Test;

class ExportLogTest {
  private static final Logger LIBRARY = Logger.getLogger("io.opentelemetry.exporter");

  private Instant now = Instant.parse("2026-01-01T00:00:00Z");

  @Test
  void aCollectorThatIsAwayIsSaidOnceInAWhile() {
    var lines = new ArrayList<String>();
    try (var log = ExportLog.open(() -> now, lines::add)) {
      LIBRARY.info("nobody needs to act");
      LIBRARY.log(Level.SEVERE, "first.", new IOException("refused"));
      now = now.plus(Duration.ofMinutes(9));
      LIBRARY.warning("second");
      now = now.plus(Duration.ofMinutes(1));
      LIBRARY.warning("third");
    }
    LIBRARY.warning("after the end");

    assertThat(lines).hasSize(2);
    assertThat(lines.getFirst()).contains("OTEL_EXPORTER_OTLP_ENDPOINT", "first.", "refused");
    assertThat(lines.getLast()).endsWith("third");
  }
}
