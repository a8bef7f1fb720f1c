package network.mandala.source.detect.variable;

import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import network.mandala.source.detect.CopiedSource;

/** Tells by names, and by a few forms of values, which variables and files are secret. */
public final class SecretNames {
  /** Keys that a program shares with nobody, so that any random value will do. */
  private static final Pattern OWN_KEY =
      Pattern.compile(
          "(DJANGO_|FLASK_|JWT_|APP_|WEBUI_)?SECRET_KEY(_BASE)?|APP_KEY|(APP|AUTH|NEXTAUTH|BETTER_AUTH|CHAINLIT_AUTH|SESSION|COOKIE|PAYLOAD|JWT|JWT_REFRESH|JWT_ACCESS)_SECRET");

  /** What a name ends with, before a number. */
  private static final Pattern SECRET_NAME =
      Pattern.compile(
          "(.*(TOKEN|SECRET|PASSWORD|PASSWD|PASSPHRASE|API_?KEY|PRIVATE_?KEY|SEED_PHRASE|MNEMONIC|SECRET_KEY_BASE)"
              + "|(.+_)?(KEY|PASS)|.+_(PWD|PAT))[_0-9]*");

  private static final Pattern PUBLIC = Pattern.compile("(.+_)?(PUBLIC|PUBLISHABLE)(_.+)?");
  private static final Pattern URL_WITH_PASSWORD =
      Pattern.compile("(?s)\\s*[A-Za-z][A-Za-z0-9+.-]*://[^/?#@\\s]*:[^/?#@\\s]+@.*");
  private static final Pattern PRIVATE_KEY = Pattern.compile("-----BEGIN [A-Z ]*PRIVATE KEY");
  private static final String SETTING_NAME = "(?<![\\w-])(?<name>[\\w-]{3,100}+)";
  private static final String QUOTED = "[\"'](?<value>[^\"'\\n]{1,500}+)";
  private static final String ASSIGNED = SETTING_NAME + "[\"']?+]?+[ \\t]*+(?:=>|:=|[:=])[ \\t]*+";
  private static final List<Pattern> IN_CODE =
      List.of(
          Pattern.compile(ASSIGNED + QUOTED),
          Pattern.compile(
              "define\\([ \\t]*+[\"']" + SETTING_NAME + "[\"'][ \\t]*+,[ \\t]*+" + QUOTED));
  private static final List<Pattern> IN_SETTINGS =
      List.of(
          Pattern.compile(ASSIGNED + QUOTED),
          Pattern.compile(ASSIGNED + "(?<value>[^\\s\"',;(\\[]{1,500}+)(?![(\\[])"),
          Pattern.compile("<" + SETTING_NAME + ">\\s*+(?<value>[^<]{1,500}+)</"),
          Pattern.compile(
              "(?im)^[ \\t]*+(?<name>requirepass|masterauth|auth_pass|\\w{0,40}(?:password|secret))[ \\t]++[\"']?(?<value>[^\\s\"';=:]{1,500}+)[\"';]*+[ \\t]*+$"));
  private static final Pattern LOGIN =
      Pattern.compile("://[^/?#@\\s:]{0,200}+:([^/?#@\\s]{1,200}+)@");
  private static final Pattern NO_VALUE =
      Pattern.compile(
          "(?s)\\$(?!\\w+\\$).*|[<{/%!#|>~].*|.*(\\$\\{|\\{\\{).*|[A-Z]++_[A-Z_]++|(?i:true|false|yes|no|on|off|null|none)|\\s+");

  private SecretNames() {}

  public static boolean isSecret(String name, String value) {
    if (value.isBlank()) {
      return false;
    }
    var upper = name.toUpperCase(Locale.ROOT);
    return URL_WITH_PASSWORD.matcher(value).matches()
        || PRIVATE_KEY.matcher(value).find()
        || (SECRET_NAME.matcher(upper).matches() && !PUBLIC.matcher(upper).matches());
  }

  public static boolean canBeGenerated(String name) {
    return OWN_KEY.matcher(name).matches();
  }

  /** Code that reads a secret, and a placeholder for one, are no secret. */
  public static boolean isInFile(String path, String text) {
    var forms = CopiedSource.isCode(path) && !path.endsWith(".sh") ? IN_CODE : IN_SETTINGS;
    return path.endsWith("htpasswd")
        || isSecret("", text)
        || (!path.endsWith(".md")
            && (LOGIN.matcher(text).results().anyMatch(login -> isValue(login.group(1)))
                || forms.stream()
                    .flatMap(form -> form.matcher(text).results())
                    .anyMatch(
                        setting ->
                            isSecretSetting(setting.group("name"), setting.group("value")))));
  }

  private static boolean isSecretSetting(String key, String value) {
    var name = key.replaceAll("(?<=[a-z])(?=[A-Z])|-", "_").toUpperCase(Locale.ROOT);
    // Other keys and tokens are often the names of fields, or counts.
    boolean isPlainlySecret = name.matches(".*(PASS|SECRET|API_?KEY|MASTERAUTH).*");
    return isValue(value)
        && (name.matches("REQUIREPASS|MASTERAUTH") || isSecret(name, value))
        && (isPlainlySecret || value.length() >= 8);
  }

  private static boolean isValue(String text) {
    return !NO_VALUE.matcher(text).matches();
  }
}
