package network.mandala.source.detect.compose.model;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.util.Locale;
import java.util.Optional;

/** What Compose makes of values without quotes: True is true, 1.10 is 1.1, and 010 is 8. */
final class Scalars {
  private static final int LONGEST_NUMBER = 40;

  private Scalars() {}

  static String read(String plain) {
    if (plain.matches("True|TRUE|False|FALSE")) {
      return plain.toLowerCase(Locale.ROOT);
    }
    if (plain.length() > LONGEST_NUMBER || !plain.matches("[-+.\\d].*")) {
      return plain;
    }
    var digits = plain.replace("_", "");
    return integer(digits).or(() -> Optional.of(digits).flatMap(Scalars::fraction)).orElse(plain);
  }

  private static Optional<String> integer(String text) {
    var digits = text.replaceFirst("^[-+]", "");
    int radix =
        digits.matches("0[xX]\\p{XDigit}+")
            ? 16
            : digits.matches("0[oO]?[0-7]+")
                ? 8
                : digits.matches("0[bB][01]+") ? 2 : digits.matches("0|[1-9]\\d*") ? 10 : 0;
    return Optional.of(radix)
        .filter(known -> known > 0)
        .map(
            known ->
                new BigInteger(digits.replaceFirst(known == 16 ? "^0[xX]" : "^0[oObB]", ""), known))
        .filter(number -> number.bitLength() <= Long.SIZE)
        .map(number -> (text.startsWith("-") ? number.negate() : number).toString());
  }

  /** Go prints the shortest digits, with an exponent outside of a range. */
  private static Optional<String> fraction(String text) {
    if (!text.matches("[-+]?(\\.\\d+|\\d+(\\.\\d*)?)([eE][-+]?\\d+)?")
        || Double.isInfinite(Double.parseDouble(text))) {
      return Optional.empty();
    }
    var number = BigDecimal.valueOf(Double.parseDouble(text)).stripTrailingZeros();
    int exponent = number.precision() - number.scale() - 1;
    return Optional.of(
        exponent >= -4 && exponent < 6
            ? number.toPlainString()
            : String.format(
                Locale.ROOT, "%se%+03d", number.movePointLeft(exponent).toPlainString(), exponent));
  }
}
