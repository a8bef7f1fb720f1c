package network.mandala.ledger.code;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.text.Normalizer;
import java.util.Locale;
import java.util.regex.Pattern;
import network.mandala.identity.Sha256;

/** 100 random bits in Crockford's Base32, which has no letters that look like digits. */
public final class Code {
  /** Characters of what people paste. */
  public static final int LONGEST_INPUT = 200;

  private static final String ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ";
  private static final int LENGTH = 20;
  private static final Pattern FORM = Pattern.compile("[" + ALPHABET + "]{" + LENGTH + "}");

  /** Spaces, dashes, quotes and invisible characters, as mail and chat programs add them. */
  private static final Pattern DECORATION = Pattern.compile("[\\s\\p{Z}\\p{P}\\p{Cf}\\p{Sm}`]");

  private final String symbols;

  private Code(String symbols) {
    this.symbols = symbols;
  }

  public static Code random(SecureRandom random) {
    var symbols = new StringBuilder();
    random.ints(LENGTH, 0, ALPHABET.length()).forEach(i -> symbols.append(ALPHABET.charAt(i)));
    return new Code(symbols.toString());
  }

  /**
   * Ignores case and punctuation, and reads O as 0, and I and L as 1.
   *
   * @throws CodeRefused if it cannot be a code
   */
  public static Code parse(CodeKind kind, String typed) {
    if (typed.length() <= LONGEST_INPUT) {
      var symbols =
          DECORATION
              .matcher(Normalizer.normalize(typed, Normalizer.Form.NFKC))
              .replaceAll("")
              .toUpperCase(Locale.ROOT)
              .replace('O', '0')
              .replace('I', '1')
              .replace('L', '1');
      if (FORM.matcher(symbols).matches()) {
        return new Code(symbols);
      }
    }
    throw new CodeRefused(
        CodeRefused.Reason.MALFORMED,
        "the %s's code must have %d letters and digits, in four groups of five: check it for a missing or extra character"
            .formatted(kind.word(), LENGTH));
  }

  /** As it is handed out. */
  public String text() {
    return symbols.replaceAll("(.{5})(?=.)", "$1-");
  }

  byte[] hash() {
    return Sha256.of(symbols.getBytes(StandardCharsets.US_ASCII));
  }

  @Override
  public String toString() {
    return "***";
  }
}
