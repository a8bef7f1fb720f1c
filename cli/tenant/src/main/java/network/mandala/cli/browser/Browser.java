package network.mandala.cli.browser;

import java.io.IOException;
import java.util.List;
import java.util.regex.Pattern;
import network.mandala.cli.exec.StreamCopier;
import network.mandala.terminal.Console;

/** The system's web browser. */
public final class Browser {
  /** URLs come from servers, and the system's opener would also start files and programs. */
  private static final Pattern WEB_URL = Pattern.compile("https?://[\\w.:/-]+(#code=[\\w-]+)?");

  private Browser() {}

  public static boolean isWebUrl(String text) {
    return WEB_URL.matcher(text).matches();
  }

  /** Does nothing without a terminal. The URL must be {@link #isWebUrl one of the web}. */
  public static void open(String url, Console console) {
    if (!StreamCopier.hasTerminal()) {
      return;
    }
    var system = System.getProperty("os.name");
    // Windows' explorer would split the URL at its equals sign.
    var command =
        system.startsWith("Windows")
            ? List.of("rundll32", "url.dll,FileProtocolHandler", url)
            : List.of(system.startsWith("Mac") ? "open" : "xdg-open", url);
    try {
      new ProcessBuilder(command)
          .redirectErrorStream(true)
          .redirectOutput(ProcessBuilder.Redirect.DISCARD)
          .start();
    } catch (IOException e) {
      console.progress("cannot start " + command.getFirst() + ": open the URL yourself");
    }
  }
}
