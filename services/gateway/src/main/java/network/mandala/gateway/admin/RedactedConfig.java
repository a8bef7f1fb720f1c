package network.mandala.gateway.admin;

import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import network.mandala.http.Json;

/** Redacts the configuration for display: files are not read, and URLs lose their credentials. */
final class RedactedConfig {
  private static final Pattern HIDDEN = Pattern.compile("(?<=://)[^/?#\\s]*@|[?#]\\S*");

  private RedactedConfig() {}

  static String json(Map<String, Object> config) {
    var shown = new TreeMap<String, Object>();
    config.forEach(
        (key, value) -> shown.put(key, value instanceof String text ? shown(text) : value));
    return Json.PLAIN.valueToTree(shown).toString();
  }

  private static String shown(String text) {
    return text.contains("://") ? HIDDEN.matcher(text).replaceAll("***") : text;
  }
}
