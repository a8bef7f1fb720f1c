package network.mandala.identity.job;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import network.mandala.identity.CanonicalJson;

/**
 * JSON as serde_json of the older nodes writes it: compact, members sorted by their bytes, and
 * floating point numbers that always show that they are such. RFC 8785 writes those in another way.
 */
public final class SortedJson {
  /** The exponents between which a number is written without one. */
  private static final int SMALLEST = -5;

  private static final int LARGEST = 16;

  private SortedJson() {}

  public static String of(Map<String, ?> members) {
    var json = new StringBuilder();
    append(json, members);
    return json.toString();
  }

  private static void append(StringBuilder json, Object value) {
    switch (value) {
      case null -> json.append("null");
      case String text -> json.append(CanonicalJson.quote(text));
      case Double number -> json.append(fraction(number));
      case Float number -> json.append(fraction(number.doubleValue()));
      case Number number -> json.append(number);
      case Boolean flag -> json.append(flag);
      case Map<?, ?> map -> {
        json.append('{');
        map.entrySet().stream()
            .sorted((one, other) -> compare(one.getKey().toString(), other.getKey().toString()))
            .forEach(
                member -> {
                  comma(json, '{');
                  json.append(CanonicalJson.quote(member.getKey().toString()));
                  append(json.append(':'), member.getValue());
                });
        json.append('}');
      }
      case List<?> list -> {
        json.append('[');
        list.forEach(
            entry -> {
              comma(json, '[');
              append(json, entry);
            });
        json.append(']');
      }
      default -> throw new IllegalArgumentException("JSON has no " + value.getClass());
    }
  }

  private static int compare(String one, String other) {
    return Arrays.compareUnsigned(
        one.getBytes(StandardCharsets.UTF_8), other.getBytes(StandardCharsets.UTF_8));
  }

  private static void comma(StringBuilder json, char opening) {
    if (json.charAt(json.length() - 1) != opening) {
      json.append(',');
    }
  }

  /** The fewest digits that are read as the same number. */
  static String fraction(double value) {
    if (!Double.isFinite(value)) {
      return "null";
    }
    var sign = Double.doubleToRawLongBits(value) < 0 ? "-" : "";
    if (value == 0) {
      return sign + "0.0";
    }
    var decimal = new BigDecimal(Double.toString(Math.abs(value))).stripTrailingZeros();
    var digits = decimal.unscaledValue().toString();
    int point = digits.length() - decimal.scale();
    if (point > LARGEST || point <= SMALLEST) {
      return sign
          + digits.charAt(0)
          + (digits.length() == 1 ? "" : "." + digits.substring(1))
          + "e"
          + (point - 1);
    }
    if (point <= 0) {
      return sign + "0." + "0".repeat(-point) + digits;
    }
    return digits.length() <= point
        ? sign + digits + "0".repeat(point - digits.length()) + ".0"
        : sign + digits.substring(0, point) + "." + digits.substring(point);
  }
}
