package network.mandala.legacy;

import java.util.function.Function;

/**
 * A variable of an older system.
 *
 * @param fallback the older system's default, as it would be written; empty for none
 * @param chartValue the path of its counterpart in the chart; empty for none. For a secret, the
 *     value that names its Secret.
 * @param toChart converts to the chart's unit and type
 * @param note what differs, or why there is no counterpart; may be empty
 */
public record Variable<T>(
    String name,
    Form<T> form,
    String fallback,
    boolean isSecret,
    String chartValue,
    Function<T, Object> toChart,
    String note) {
  private static final String GATEWAY = "gateway.";

  static <T> Variable<T> of(String name, Form<T> form) {
    return new Variable<>(name, form, "", false, "", value -> value, "");
  }

  Variable<T> orElse(String text) {
    return new Variable<>(name, form, text, isSecret, chartValue, toChart, note);
  }

  Variable<T> secret() {
    return new Variable<>(name, form, fallback, true, chartValue, toChart, note);
  }

  Variable<T> to(String path) {
    return to(path, toChart);
  }

  Variable<T> to(String path, Function<T, Object> conversion) {
    return new Variable<>(name, form, fallback, isSecret, path, conversion, note);
  }

  Variable<T> note(String text) {
    return new Variable<>(name, form, fallback, isSecret, chartValue, toChart, text);
  }

  /** Its key in the gateway's configuration file; empty if it has none. */
  public String gatewayKey() {
    if (isSecret || !chartValue.startsWith(GATEWAY)) {
      return "";
    }
    var key = chartValue.substring(GATEWAY.length());
    return key.equals("service.port") ? "http.port" : key;
  }

  @Override
  public String toString() {
    return name;
  }
}
