package network.mandala.tenant.api.request;

import com.fasterxml.jackson.annotation.JsonValue;
import java.util.Locale;

/** What a caller may do in a project. Each role includes those before it. */
public enum TenantRole {
  /** Of tokens only: opens agents whose access is members, and nothing in the API. */
  CALLER,
  VIEWER,
  DEPLOYER,
  ADMIN,
  OWNER;

  public boolean includes(TenantRole other) {
    return compareTo(other) >= 0;
  }

  @JsonValue
  @Override
  public String toString() {
    return name().toLowerCase(Locale.ROOT);
  }
}
