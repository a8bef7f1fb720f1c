package network.mandala.plan;

import java.util.Base64;
import java.util.HexFormat;
import java.util.Locale;
import java.util.Optional;
import java.util.random.RandomGenerator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The form of a secret that a template asks for by a name such as {@code SERVICE_HEX_64_SEAL}. The
 * names and forms are Coolify's. The operator reads the form from the name, so an Agent needs no
 * further field.
 *
 * @param length in characters, but in bytes for REALBASE64
 */
public record TemplateSecret(Kind kind, int length) {
  private static final Pattern NAME =
      Pattern.compile(
          "SERVICE_(USER|LOWERCASEUSER|PASSWORD|PASSWORDWITHSYMBOLS|BASE64|REALBASE64|HEX)(?:_(32|64|128))?_\\w{1,150}");
  private static final String ALPHANUMERIC =
      "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

  /** These need no quotes in a shell's script, and no escapes in a URL. */
  private static final String SYMBOLS = "!-._";

  private static final int USER_LENGTH = 16;
  private static final int USUAL_LENGTH = 32;

  /** The second word of the name. */
  public enum Kind {
    USER,
    LOWERCASEUSER,
    PASSWORD,
    PASSWORDWITHSYMBOLS,
    /** Letters and digits, despite its name. */
    BASE64,
    REALBASE64,
    HEX
  }

  /** Empty for any other variable. */
  public static Optional<TemplateSecret> find(String name) {
    return Optional.of(NAME.matcher(name)).filter(Matcher::matches).map(TemplateSecret::of);
  }

  private static TemplateSecret of(Matcher name) {
    int usual = name.group(1).endsWith("USER") ? USER_LENGTH : USUAL_LENGTH;
    return new TemplateSecret(
        Kind.valueOf(name.group(1)),
        name.group(2) == null ? usual : Integer.parseInt(name.group(2)));
  }

  public String generate(RandomGenerator random) {
    return switch (kind) {
      case USER, PASSWORD, BASE64 -> text("", random);
      case LOWERCASEUSER -> text("", random).toLowerCase(Locale.ROOT);
      case PASSWORDWITHSYMBOLS -> text(SYMBOLS, random);
      case REALBASE64 -> Base64.getEncoder().encodeToString(bytes(length, random));
      case HEX -> HexFormat.of().formatHex(bytes(length / 2, random));
    };
  }

  /**
   * It begins with a letter, so that no program takes it for a number or an option, and has each
   * class of characters, which rules for passwords demand.
   */
  private String text(String symbols, RandomGenerator random) {
    var alphabet = ALPHANUMERIC + symbols;
    var text =
        random
            .ints(length, 0, alphabet.length())
            .mapToObj(index -> alphabet.substring(index, index + 1))
            .collect(Collectors.joining());
    return text.matches("(?=.*[a-z])(?=.*[A-Z])(?=.*\\d)[A-Za-z].*")
            && (symbols.isEmpty() || text.contains("!"))
        ? text
        : text(symbols, random);
  }

  private static byte[] bytes(int count, RandomGenerator random) {
    var bytes = new byte[count];
    random.nextBytes(bytes);
    return bytes;
  }
}
