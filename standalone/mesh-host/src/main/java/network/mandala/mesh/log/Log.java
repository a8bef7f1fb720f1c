package network.mandala.mesh.log;

import java.time.Clock;
import java.time.temporal.ChronoUnit;
import java.util.function.Consumer;
import network.mandala.text.PlainText;

/** Prints what happens, one line each, whatever a message or manifest has put into the text. */
public record Log(Consumer<String> out, Clock clock) {
  public void info(String format, Object... values) {
    print("INFO", format.formatted(values));
  }

  public void warn(String format, Object... values) {
    print("WARN", format.formatted(values));
  }

  private void print(String level, String text) {
    var time = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    out.accept(time + " " + level + " " + PlainText.line(text));
  }
}
