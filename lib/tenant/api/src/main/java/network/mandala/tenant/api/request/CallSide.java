package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** A project's part in a paid call. */
public enum CallSide {
  PAID,
  EARNED;

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
