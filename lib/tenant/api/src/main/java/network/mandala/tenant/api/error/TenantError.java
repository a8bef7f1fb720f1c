package network.mandala.tenant.api.error;

import java.util.Optional;
import java.util.function.Supplier;

/** An operation was refused or failed. The message is for the tenant, and has no secret's value. */
public final class TenantError extends RuntimeException {
  private final ErrorCode code;

  public TenantError(ErrorCode code, String message) {
    this(code, message, null);
  }

  public TenantError(ErrorCode code, String message, Throwable cause) {
    super(message, cause);
    this.code = code;
  }

  /** Refuses an invalid request. */
  public static void require(boolean valid, String message) {
    if (!valid) {
      throw new TenantError(ErrorCode.INVALID, message);
    }
  }

  /** Reads something that may not exist. */
  public static <T> Optional<T> ifFound(Supplier<T> read) {
    try {
      return Optional.of(read.get());
    } catch (TenantError e) {
      if (e.code != ErrorCode.NOT_FOUND) {
        throw e;
      }
      return Optional.empty();
    }
  }

  public ErrorCode code() {
    return code;
  }
}
