package network.mandala.source.python;

import java.util.regex.Pattern;

/** Words of a command line. */
final class Shell {
  private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./$-]+");

  private Shell() {}

  /** One word, whatever is in it. */
  static String quote(String word) {
    return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
  }
}
