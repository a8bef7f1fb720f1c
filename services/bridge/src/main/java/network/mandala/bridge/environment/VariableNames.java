package network.mandala.bridge.environment;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Validates variable names and masks those that look secret. */
public final class VariableNames {
  /** In characters. */
  public static final int LONGEST = 253;

  static final String MASK = "***";

  private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");
  private static final Pattern SECRET =
      Pattern.compile("key|token|secret|passw|mnemonic|seed|credential|private|auth|xprv|wif");

  private VariableNames() {}

  public static boolean isValid(String name) {
    return name.length() <= LONGEST && NAME.matcher(name).matches();
  }

  static boolean looksSecret(String name) {
    return SECRET.matcher(name.toLowerCase(Locale.ROOT)).find();
  }

  /**
   * The variables to show in a reply.
   *
   * @param revealed whether they may read what looks secret
   */
  public static Map<String, String> shown(Map<String, String> variables, boolean revealed) {
    return revealed ? new TreeMap<>(variables) : masked(variables);
  }

  /** Masks values whose names look secret. */
  public static Map<String, String> masked(Map<String, String> variables) {
    var shown = new TreeMap<>(variables);
    shown.replaceAll((name, value) -> looksSecret(name) ? MASK : value);
    return shown;
  }
}
