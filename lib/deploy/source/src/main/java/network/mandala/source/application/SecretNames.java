package network.mandala.source.application;

import java.util.Locale;
import java.util.regex.Pattern;

/** Tells by their names, and by a few forms of values, which variables are secret. */
public final class SecretNames {
  /** Keys that a program shares with nobody, so that any random value will do. */
  private static final Pattern OWN_KEY =
      Pattern.compile(
          "(DJANGO_|FLASK_|JWT_|APP_|WEBUI_)?SECRET_KEY(_BASE)?|APP_KEY|(APP|AUTH|NEXTAUTH|BETTER_AUTH|CHAINLIT_AUTH|SESSION|COOKIE|PAYLOAD|JWT|JWT_REFRESH|JWT_ACCESS)_SECRET");

  /** What a name ends with, before a number. */
  private static final Pattern NAME =
      Pattern.compile(
          "(.*(TOKEN|SECRET|PASSWORD|PASSWD|PASSPHRASE|API_?KEY|PRIVATE_?KEY|SEED_PHRASE|MNEMONIC|SECRET_KEY_BASE)"
              + "|(.+_)?(KEY|PASS)|.+_(PWD|PAT))[_0-9]*");

  private static final Pattern PUBLIC = Pattern.compile("(.+_)?(PUBLIC|PUBLISHABLE)(_.+)?");
  private static final Pattern URL_WITH_PASSWORD =
      Pattern.compile("(?s)\\s*[A-Za-z][A-Za-z0-9+.-]*://[^/?#@\\s]*:[^/?#@\\s]+@.*");
  private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY");

  private SecretNames() {}

  public static boolean isSecret(String name, String value) {
    if (value.isBlank()) {
      return false;
    }
    var upper = name.toUpperCase(Locale.ROOT);
    return URL_WITH_PASSWORD.matcher(value).matches()
        || PRIVATE_KEY.matcher(value).find()
        || (NAME.matcher(upper).matches() && !PUBLIC.matcher(upper).matches());
  }

  static boolean canBeGenerated(String name) {
    return OWN_KEY.matcher(name).matches();
  }
}
