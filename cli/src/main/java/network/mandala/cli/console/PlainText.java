package network.mandala.cli.console;

import java.util.regex.Pattern;

/** Keeps what strangers wrote from controlling a terminal. */
public final class PlainText {
  private static final String CONTROLS = "\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069";
  private static final Pattern IN_A_LINE = Pattern.compile("[" + CONTROLS + "\\u2028\\u2029]");
  private static final Pattern IN_LINES = Pattern.compile("[" + CONTROLS + "&&[^\\n\\t]]");

  private PlainText() {}

  /** Without control characters, and so without line breaks. */
  public static String line(String text) {
    return IN_A_LINE.matcher(text).replaceAll("");
  }

  /** Without control characters other than line feeds and tabs. */
  public static String lines(String text) {
    return IN_LINES.matcher(text).replaceAll("");
  }
}
