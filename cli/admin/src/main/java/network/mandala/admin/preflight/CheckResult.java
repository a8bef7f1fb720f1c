package network.mandala.admin.preflight;

import java.util.Map;

/**
 * The result of one check.
 *
 * @param message what was found, and what to do about it
 * @param values chart values that follow from it, by dotted path
 */
public record CheckResult(String check, Level level, String message, Map<String, Object> values) {
  /** A failure prevents the installation; a warning does not. */
  public enum Level {
    OK,
    WARNING,
    FAILED
  }

  static CheckResult ok(String check, String message) {
    return new CheckResult(check, Level.OK, message, Map.of());
  }

  static CheckResult warning(String check, String message) {
    return new CheckResult(check, Level.WARNING, message, Map.of());
  }

  static CheckResult failed(String check, String message) {
    return new CheckResult(check, Level.FAILED, message, Map.of());
  }

  CheckResult setting(Map<String, Object> values) {
    return new CheckResult(check, level, message, values);
  }
}
