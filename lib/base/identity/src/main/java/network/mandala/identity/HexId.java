package network.mandala.identity;

import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** IDs of projects and deployments: 128 bits as 32 lowercase hexadecimal digits. */
public final class HexId {
  private static final int BYTES = 16;
  private static final Pattern FORMAT = Pattern.compile("[0-9a-f]{32}");

  private HexId() {}

  public static boolean isValid(String text) {
    return FORMAT.matcher(text).matches();
  }

  public static String random(SecureRandom random) {
    var bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return HexFormat.of().formatHex(bytes);
  }

  /** The same ID for the same parts, so a repeated request finds what the first one created. */
  public static String derive(String... parts) {
    var digest = Sha256.of(String.join("\0", parts).getBytes(StandardCharsets.UTF_8));
    return HexFormat.of().formatHex(digest, 0, BYTES);
  }
}
