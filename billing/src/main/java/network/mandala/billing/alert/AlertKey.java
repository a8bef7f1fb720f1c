package network.mandala.billing.alert;

import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Tells one alert from the others.
 *
 * @param labels of its series, as sorted text
 */
record AlertKey(String rule, String labels) {
  private static final int MAX_LABELS = 500;

  static AlertKey of(String rule, Map<String, String> labels) {
    var text =
        new TreeMap<>(labels)
            .entrySet().stream()
                .filter(label -> !label.getKey().equals("__name__"))
                .map(label -> label.getKey() + "=" + label.getValue())
                .collect(Collectors.joining(", "))
                .replaceAll("[^ -~]", "?");
    return new AlertKey(rule, text.substring(0, Math.min(text.length(), MAX_LABELS)).strip());
  }
}
