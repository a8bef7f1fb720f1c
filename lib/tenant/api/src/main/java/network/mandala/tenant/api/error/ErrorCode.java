package network.mandala.tenant.api.error;

import java.util.stream.Stream;

/** Why an operation failed, with its HTTP status. */
public enum ErrorCode {
  INVALID(400),
  UNAUTHENTICATED(401),
  UNPAID(402),
  FORBIDDEN(403),
  NOT_FOUND(404),
  CONFLICT(409),
  TOO_LARGE(413),
  RATE_LIMITED(429),
  INTERNAL(500),
  NOT_OFFERED(501),
  UNAVAILABLE(503);
  private final int status;

  ErrorCode(int status) {
    this.status = status;
  }

  public static ErrorCode of(int status) {
    return Stream.of(values())
        .filter(code -> code.status == status)
        .findFirst()
        .orElse(status < INTERNAL.status ? INVALID : UNAVAILABLE);
  }

  public int status() {
    return status;
  }
}
