package network.mandala.identity;

import java.math.BigInteger;

/** Bitcoin's base 58, without a checksum. Each leading zero byte is a leading digit 1. */
public final class Base58 {
  private static final String DIGITS = "123456789ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz";
  private static final BigInteger BASE = BigInteger.valueOf(DIGITS.length());

  private Base58() {}

  /** Whether the text has only digits of base 58. */
  public static boolean isValid(String text) {
    return text.chars().allMatch(digit -> DIGITS.indexOf(digit) >= 0);
  }

  public static String encode(byte[] bytes) {
    var text = new StringBuilder();
    for (var rest = new BigInteger(1, bytes); rest.signum() > 0; rest = rest.divide(BASE)) {
      text.append(DIGITS.charAt(rest.mod(BASE).intValue()));
    }
    for (int i = 0; i < bytes.length && bytes[i] == 0; i++) {
      text.append('1');
    }
    return text.reverse().toString();
  }

  /** The text must be {@linkplain #isValid valid}, and short, because the time is quadratic. */
  public static byte[] decode(String text) {
    var number = BigInteger.ZERO;
    for (int i = 0; i < text.length(); i++) {
      number = number.multiply(BASE).add(BigInteger.valueOf(DIGITS.indexOf(text.charAt(i))));
    }
    int zeros = (int) text.chars().takeWhile(digit -> digit == '1').count();
    int length = Math.ceilDiv(number.bitLength(), Byte.SIZE);
    var signed = number.toByteArray();
    var bytes = new byte[zeros + length];
    System.arraycopy(signed, signed.length - length, bytes, zeros, length);
    return bytes;
  }
}
