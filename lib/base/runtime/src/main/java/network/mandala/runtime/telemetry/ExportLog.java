package network.mandala.runtime.telemetry;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Consumer;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Rate-limits OpenTelemetry's export errors, which it logs for every attempt. */
final class ExportLog extends Handler implements AutoCloseable {
  private static final Duration PAUSE = Duration.ofMinutes(10);

  /** A strong reference keeps the logger from being garbage collected. */
  private final Logger library = Logger.getLogger("io.opentelemetry");

  private final InstantSource clock;
  private final Consumer<String> log;
  private Instant quietUntil = Instant.MIN;

  private ExportLog(InstantSource clock, Consumer<String> log) {
    this.clock = clock;
    this.log = log;
    setLevel(Level.WARNING);
  }

  /** Takes over the library's logging until closed. */
  static ExportLog open(InstantSource clock, Consumer<String> log) {
    var exportLog = new ExportLog(clock, log);
    exportLog.library.setUseParentHandlers(false);
    exportLog.library.addHandler(exportLog);
    return exportLog;
  }

  @Override
  public synchronized void publish(LogRecord problem) {
    var now = clock.instant();
    if (isLoggable(problem) && !now.isBefore(quietUntil)) {
      quietUntil = now.plus(PAUSE);
      log.accept(
          "Cannot export spans or metrics; requests are not affected. Check that OTEL_EXPORTER_OTLP_ENDPOINT uses the collector's OTLP/HTTP port, usually 4318. "
              + problem.getMessage()
              + (problem.getThrown() == null ? "" : " " + problem.getThrown()));
    }
  }

  @Override
  public void flush() {}

  @Override
  public void close() {
    library.removeHandler(this);
  }
}
