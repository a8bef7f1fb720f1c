package network.mandala.text;

import java.util.regex.Pattern;

/** Keeps what strangers wrote from controlling a terminal, or from forging a line of a log. */
public final class PlainText {
  private static final int MAX_EXCERPT_CHARACTERS = 500;
  private static final Pattern BREAKS = Pattern.compile("[\\t\\v]+");
  private static final Pattern IN_A_LINE = Pattern.compile("[\\p{Cc}\\p{Cf}]");

  /** Of the format characters, only those that reorder text: emoji and scripts need the others. */
  private static final Pattern IN_LINES =
      Pattern.compile("[\\p{Cc}\\u202a-\\u202e\\u2066-\\u2069&&[^\\n\\t]]");

  private PlainText() {}

  /** Without control and format characters. Line breaks and tabs become a space. */
  public static String line(String text) {
    return IN_A_LINE.matcher(BREAKS.matcher(text).replaceAll(" ")).replaceAll("");
  }

  /** The first 500 characters, as a {@link #line}. */
  public static String excerpt(String text) {
    return line(text.substring(0, Math.min(text.length(), MAX_EXCERPT_CHARACTERS)));
  }

  /** Without control characters other than line feeds and tabs. */
  public static String lines(String text) {
    return IN_LINES.matcher(text).replaceAll("");
  }
}
