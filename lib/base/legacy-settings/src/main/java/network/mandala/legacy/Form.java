package network.mandala.legacy;

import java.math.BigDecimal;
import java.net.URI;
import java.time.Duration;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import network.mandala.identity.PrivateKey;
import network.mandala.identity.fedai.EnvelopePrivateKey;
import network.mandala.identity.fedai.EnvelopePublicKey;
import network.mandala.identity.fedai.KeyProfile;

/**
 * The right form of a variable's value.
 *
 * @param description completes "must be ..."
 * @param parser throws {@link IllegalArgumentException}, whose message may hold the value
 */
public record Form<T>(String description, Function<String, T> parser) {
  private static final String RELAY = "(?i)((wss?|https?)://)?[\\w.:\\[\\]-]+([/?]\\S*)?";
  private static final int DAY_MILLIS = 86_400_000;

  static Form<String> text(int mostCharacters) {
    return matching(
        "one line of at most %d characters".formatted(mostCharacters),
        "[^\\p{Cc}\\p{Zl}\\p{Zp}]{1,%d}".formatted(mostCharacters));
  }

  static Form<String> matching(String description, String pattern) {
    return new Form<>(description, text -> checked(text.matches(pattern), text));
  }

  static Form<String> oneOf(String... words) {
    var choices = List.of(words);
    return new Form<>(
        String.join(", ", choices.subList(0, words.length - 1)) + " or " + choices.getLast(),
        text -> {
          var word = text.toLowerCase(Locale.ROOT);
          return checked(choices.contains(word), word);
        });
  }

  static Form<Boolean> flag() {
    return oneOf("true", "false").map(Boolean::valueOf);
  }

  static Form<Integer> integer(int least, int most) {
    return new Form<>(
        "an integer from %d to %d".formatted(least, most),
        text -> {
          int number = Integer.parseInt(text);
          return checked(number >= least && number <= most, number);
        });
  }

  static Form<Duration> millis() {
    return integer(1, DAY_MILLIS)
        .map(Duration::ofMillis)
        .describedAs("milliseconds from 1 to " + DAY_MILLIS);
  }

  /** Satoshis as written, millisatoshis as the result. */
  static Form<Long> millisatoshis() {
    return matching("satoshis from 0 to 9999999.999", "\\d{1,7}(\\.\\d{1,3})?")
        .map(text -> new BigDecimal(text).movePointRight(3).longValueExact());
  }

  static Form<URI> url() {
    return matching("an http or https URL", "https?://[^\\s/?#:]\\S*").map(URI::create);
  }

  static Form<List<String>> relays() {
    return matching("", RELAY).list("comma-separated relays, such as wss://relay.example.com");
  }

  /** A URL may contain an equals sign, so an entry is split at the last one. */
  static Form<Map<String, Double>> scores() {
    return matching("", "\\S+?\\s*=\\s*-?\\d{1,6}(\\.\\d{1,6})?")
        .list("comma-separated URL=SCORE, such as wss://relay.example.com=2")
        .map(
            entries -> {
              var scores = new LinkedHashMap<String, Double>();
              for (var entry : entries) {
                int sign = entry.lastIndexOf('=');
                scores.put(
                    entry.substring(0, sign).strip(), Double.valueOf(entry.substring(sign + 1)));
              }
              return Collections.unmodifiableMap(scores);
            });
  }

  static Form<String> walletKey() {
    return new Form<>(
        "a secp256k1 private key of 64 hex digits",
        text -> {
          PrivateKey.parse(text);
          return text;
        });
  }

  static Form<String> envelopePrivateKey() {
    return new Form<>(
        "an Ed25519 private key in PEM (PKCS#8), an nsec or 64 hex digits",
        text -> {
          EnvelopePrivateKey.parse(text, KeyProfile.ED25519);
          return text.replace("\\n", "\n").replace("\r", "").strip();
        });
  }

  /** Hex digits may be of either generation, so only their number is checked. */
  static Form<String> envelopePublicKey() {
    return new Form<>(
        "an Ed25519 public key in PEM (SPKI), an npub or 64 hex digits",
        text -> {
          if (!text.matches("\\p{XDigit}{64}")) {
            EnvelopePublicKey.parse(
                text.startsWith("npub1") ? KeyProfile.SCHNORR : KeyProfile.ED25519, text);
          }
          return text.replace("\\n", "\n").replace("\r", "").strip();
        });
  }

  <R> Form<R> map(Function<T, R> next) {
    return new Form<>(description, parser.andThen(next));
  }

  Form<T> describedAs(String other) {
    return new Form<>(other, parser);
  }

  /** Comma-separated values of this form; the word {@code none} is the empty list. */
  Form<List<T>> list(String listDescription) {
    return new Form<>(
        listDescription,
        text ->
            Arrays.stream(text.split(","))
                .map(String::strip)
                .filter(entry -> !entry.isEmpty() && !entry.equals("none"))
                .map(parser)
                .toList());
  }

  private static <V> V checked(boolean isRight, V value) {
    if (!isRight) {
      throw new IllegalArgumentException("not in the right form");
    }
    return value;
  }
}
