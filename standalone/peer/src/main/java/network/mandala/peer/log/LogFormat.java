package network.mandala.peer.log;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import network.mandala.http.Json;
import network.mandala.text.PlainText;
import org.slf4j.event.Level;

/** How a log entry is written. */
public enum LogFormat {
  TEXT,
  JSON;

  private static final DateTimeFormatter TIME =
      new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

  /** Always one line, whatever another peer has put into the message. */
  String line(Instant time, Level level, String target, String message) {
    var printable = PlainText.line(message);
    return switch (this) {
      case TEXT ->
          TIME.format(time)
              + " ".repeat(6 - level.name().length())
              + level
              + " "
              + target
              + ": "
              + printable;
      case JSON ->
          Json.object()
              .put("timestamp", TIME.format(time))
              .put("level", level.name())
              .put("target", target)
              .put("message", printable)
              .toString();
    };
  }
}
