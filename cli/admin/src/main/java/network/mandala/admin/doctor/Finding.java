package network.mandala.admin.doctor;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/**
 * How a check ended.
 *
 * @param detail what worked, or the cause
 * @param remedy null unless it failed
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
record Finding(String check, Result result, String detail, String remedy) {
  enum Result {
    OK,
    FAILED,
    /** The provider has turned the feature off. */
    OFF,
    /** It could not be tried in this run. */
    SKIPPED;

    @JsonValue
    String word() {
      return name().toLowerCase(Locale.ROOT);
    }
  }

  static Finding of(Check check, Result result, String detail) {
    return new Finding(check.toString(), result, detail, null);
  }
}
