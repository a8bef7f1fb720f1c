package network.mandala.billing.alert;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import network.mandala.http.Json;

/**
 * A Prometheus alerting rule.
 *
 * @param delay how long {@code expr} must hold before it fires
 * @param summary may name labels, as {@code {{ $labels.kind }}}
 */
record AlertRule(String name, String expr, Duration delay, String severity, String summary) {
  private static final Pattern LABEL = Pattern.compile("\\{\\{\\s*\\$labels\\.(\\w+)\\s*}}");
  private static final Pattern AMOUNT = Pattern.compile("(\\d{1,6})([smhd])");
  private static final Map<String, Long> SECONDS =
      Map.of("s", 1L, "m", 60L, "h", 3600L, "d", 86_400L);

  /** The rules of a rule file in JSON, except those of severity info, which need no action. */
  static List<AlertRule> parse(String file) throws IOException {
    var rules = new ArrayList<AlertRule>();
    for (var group : Json.PLAIN.readTree(file).path("groups")) {
      for (var rule : group.path("rules")) {
        var severity = rule.at("/labels/severity").asText("warning");
        if (rule.has("alert") && !severity.equals("info")) {
          rules.add(
              new AlertRule(
                  rule.path("alert").asText(),
                  rule.path("expr").asText(),
                  delay(rule),
                  severity,
                  rule.at("/annotations/summary").asText()));
        }
      }
    }
    return rules;
  }

  private static Duration delay(JsonNode rule) throws IOException {
    var text = rule.path("for").asText("0s");
    if (!text.matches("(?:" + AMOUNT + ")+")) {
      throw new IOException(
          "rule %s: for must be a time such as 5m, was %s"
              .formatted(rule.path("alert").asText(), text));
    }
    return Duration.ofSeconds(
        AMOUNT
            .matcher(text)
            .results()
            .mapToLong(part -> Long.parseLong(part.group(1)) * SECONDS.get(part.group(2)))
            .sum());
  }

  String summaryFor(Map<String, String> labels) {
    return LABEL
        .matcher(summary)
        .replaceAll(label -> Matcher.quoteReplacement(labels.getOrDefault(label.group(1), "")));
  }
}
