package network.mandala.ledger.apikey;

import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Optional;
import java.util.regex.Pattern;
import network.mandala.identity.Sha256;

/**
 * A key as programs send it: {@code mk_} and 256 random bits in 43 letters and digits. It is shown
 * once, and stored nowhere.
 */
public final class ApiKeySecret {
  private static final String PREFIX = "mk_";
  private static final String DIGITS =
      "0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz";
  private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());
  private static final int BITS = 256;
  private static final int LENGTH = 43;
  private static final int HINT = 8;
  private static final Pattern FORM = Pattern.compile("mk_[0-9A-Za-z]{43}");

  private final String text;

  private ApiKeySecret(String text) {
    this.text = text;
  }

  public static ApiKeySecret generate(SecureRandom random) {
    var digits = new StringBuilder();
    var rest = new BigInteger(BITS, random);
    for (int i = 0; i < LENGTH; i++) {
      var parts = rest.divideAndRemainder(BASE);
      digits.append(DIGITS.charAt(parts[1].intValue()));
      rest = parts[0];
    }
    return new ApiKeySecret(PREFIX + digits.reverse());
  }

  /** Empty if no key is written like this. */
  public static Optional<ApiKeySecret> parse(String text) {
    return FORM.matcher(text).matches() ? Optional.of(new ApiKeySecret(text)) : Optional.empty();
  }

  /** For its owner alone. */
  public String reveal() {
    return text;
  }

  /** The form that the ledger stores. */
  byte[] hash() {
    return Sha256.of(text.getBytes(StandardCharsets.US_ASCII));
  }

  /**
   * The stored form of a key that pays calls. An earlier release does not find it, and so cannot
   * take it for a key for models.
   */
  byte[] hashForCalls() {
    return Sha256.of(("calls:" + text).getBytes(StandardCharsets.US_ASCII));
  }

  /** Enough for display to know it again, and too little to guess the rest. */
  String hint() {
    return text.substring(0, HINT);
  }

  @Override
  public String toString() {
    return hint() + "***";
  }
}
