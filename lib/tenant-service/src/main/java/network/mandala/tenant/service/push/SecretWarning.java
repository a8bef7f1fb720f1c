package network.mandala.tenant.service.push;

import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Tells by their names, and by a few forms of values, which variables are better kept secret. */
public final class SecretWarning {
  /** What a name ends with, before a number. */
  private static final Pattern NAME =
      Pattern.compile(
          "(.*(TOKEN|SECRET|PASSWORD|PASSWD|PASSPHRASE|API_?KEY|PRIVATE_?KEY|SEED_PHRASE|MNEMONIC|SECRET_KEY_BASE)"
              + "|(.+_)?(KEY|PASS)|.+_(PWD|PAT))[_0-9]*");

  private static final Pattern PUBLIC = Pattern.compile("(.+_)?(PUBLIC|PUBLISHABLE)(_.+)?");
  private static final Pattern URL_WITH_PASSWORD =
      Pattern.compile("(?s)\\s*[A-Za-z][A-Za-z0-9+.-]*://[^/?#@\\s]*:[^/?#@\\s]+@.*");
  private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY");

  private SecretWarning() {}

  public static boolean test(String name, String value) {
    if (value.isBlank()) {
      return false;
    }
    var upper = name.toUpperCase(Locale.ROOT);
    return URL_WITH_PASSWORD.matcher(value).matches()
        || PRIVATE_KEY.matcher(value).find()
        || NAME.matcher(upper).matches() && !PUBLIC.matcher(upper).matches();
  }

  /** One line for a person; empty: nothing looks secret. */
  public static Optional<String> warning(Map<String, String> variables) {
    var names =
        new TreeMap<>(variables)
            .entrySet().stream()
                .filter(variable -> test(variable.getKey(), variable.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    return names.isEmpty()
        ? Optional.empty()
        : Optional.of(
            "warning: everybody who may see the agent can read %s; to keep a value secret, use --secret (or --secret-file)"
                .formatted(String.join(", ", names)));
  }
}
