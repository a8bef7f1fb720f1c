package network.mandala.tenant.service.exec;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import network.mandala.tenant.api.exec.ExecEvent;

/** Takes the line with the exit code out of the standard error of a {@link SupervisedSession}. */
final class ExitNotice {
  /** For printf, with the exit code. Its first byte is rare, so other text is not held back. */
  static final String FORMAT = "\\001mandala: exit code %s\\n";

  private static final String START = "\1mandala: exit code ";
  private static final Pattern LINE = Pattern.compile(START + "([0-9]{1,3})\n");

  private OptionalInt exitCode = OptionalInt.empty();

  /** The last bytes, while they may be the start of the line. */
  private String held = "";

  boolean hasArrived() {
    return exitCode.isPresent();
  }

  /** Returns what the command's reader gets for this event, which may be nothing yet. */
  List<ExecEvent> read(ExecEvent event) {
    return switch (event) {
      case ExecEvent.Output _ -> List.of(event);
      case ExecEvent.Errors(var bytes) -> errors(withoutLine(held + new String(bytes, ISO_8859_1)));
      case ExecEvent.Last last -> {
        var events = new ArrayList<>(errors(held));
        events.add(last.equals(new ExecEvent.Ended(0)) ? reportedEnd() : last);
        yield events;
      }
    };
  }

  private ExecEvent reportedEnd() {
    return exitCode.isPresent()
        ? new ExecEvent.Ended(exitCode.getAsInt())
        : new ExecEvent.Lost("the command's result did not arrive");
  }

  private String withoutLine(String text) {
    held = "";
    if (hasArrived()) {
      return text;
    }
    var line = LINE.matcher(text);
    if (line.find()) {
      exitCode = OptionalInt.of(Integer.parseInt(line.group(1)));
      return text.substring(0, line.start()) + text.substring(line.end());
    }
    int start = text.lastIndexOf(1);
    if (start >= 0 && START.startsWith(text.substring(start).replaceFirst("[0-9]{1,3}\\z", ""))) {
      held = text.substring(start);
    }
    return text.substring(0, text.length() - held.length());
  }

  private static List<ExecEvent> errors(String text) {
    return text.isEmpty() ? List.of() : List.of(new ExecEvent.Errors(text.getBytes(ISO_8859_1)));
  }
}
