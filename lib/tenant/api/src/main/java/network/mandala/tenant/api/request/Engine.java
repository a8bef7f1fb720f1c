package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** Which database of an agent. */
public enum Engine {
  MYSQL,
  MONGO,
  REDIS,
  POSTGRES;

  /** As in the spec and the status. */
  @JsonValue
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
