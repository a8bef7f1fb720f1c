package network.mandala.admin.migrate;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URLDecoder;
import java.util.Map;
import java.util.Properties;
import java.util.regex.Pattern;
import network.mandala.terminal.Failure;

/**
 * Where the older database is. It prints without its login.
 *
 * @param server as HOST:PORT/DATABASE
 * @param sslMode as MySQL's driver names it
 */
record SourceAddress(String server, String user, String password, String sslMode) {
  private static final Pattern FORM =
      Pattern.compile(
          "(?:jdbc:)?mysql2?://(?<user>[^:@/]+)(?::(?<password>.*))?@"
              + "(?<server>(?:[\\w.-]+|\\[[\\p{XDigit}:]+])(?::\\d{1,5})?/[\\w$-]+)"
              + "(?:\\?sslMode=(?<ssl>DISABLED|PREFERRED|REQUIRED|VERIFY_CA|VERIFY_IDENTITY))?");

  /** Without a password in the URL, {@code MYSQL_PWD} has it, as for MySQL's own client. */
  static SourceAddress parse(String url, Map<String, String> environment) {
    var parts = FORM.matcher(url.strip());
    if (!parts.matches()) {
      throw new Failure(
          "--database must be mysql://USER:PASSWORD@HOST:PORT/DATABASE, optionally with"
              + " ?sslMode=VERIFY_IDENTITY. The password may be in MYSQL_PWD instead");
    }
    return new SourceAddress(
        parts.group("server"),
        decoded(parts.group("user")),
        parts.group("password") == null
            ? environment.getOrDefault("MYSQL_PWD", "")
            : decoded(parts.group("password")),
        parts.group("ssl") == null ? "PREFERRED" : parts.group("ssl"));
  }

  String jdbcUrl() {
    return "jdbc:mysql://" + server;
  }

  Properties properties() {
    var properties = new Properties();
    properties.putAll(
        Map.of(
            "user", user,
            "password", password,
            "sslMode", sslMode,
            "connectTimeout", "20000",
            "socketTimeout", "120000"));
    return properties;
  }

  /** A percent sign that begins no escape stands for itself, as does a plus. */
  private static String decoded(String text) {
    return URLDecoder.decode(
        text.replaceAll("%(?!\\p{XDigit}{2})", "%25").replace("+", "%2B"), UTF_8);
  }

  @Override
  public String toString() {
    return server;
  }
}
