package network.mandala.bridge.v2;

import java.util.Arrays;

/** What can be wrong with a request. The name is part of the API: clients may tell them apart. */
enum ProblemType {
  INVALID_REQUEST(400, "invalid-request", "The request is invalid"),
  UNAUTHENTICATED(401, "unauthenticated", "The caller is not authenticated"),
  PAYMENT_REQUIRED(402, "payment-required", "Payment is required"),
  FORBIDDEN(403, "forbidden", "The key lacks permission"),
  SIGN_IN_TOO_OLD(403, "sign-in-too-old", "A more recent sign-in is required"),
  NOT_FOUND(404, "not-found", "The resource was not found"),
  METHOD_NOT_ALLOWED(405, "method-not-allowed", "The method is not allowed"),
  TIMEOUT(408, "timeout", "The request timed out"),
  CONFLICT(409, "conflict", "The request conflicts with the current state"),
  TOO_LARGE(413, "too-large", "The body is too large"),
  UNSUPPORTED_MEDIA_TYPE(415, "unsupported-media-type", "The media type is not supported"),
  KEY_REUSED(422, "key-reused", "The Idempotency-Key was used for a different request"),
  TOO_MANY_REQUESTS(429, "too-many-requests", "A rate limit or quota was exceeded"),
  INTERNAL(500, "internal", "An internal error occurred"),
  NOT_OFFERED(501, "not-offered", "The provider does not support this"),
  UNAVAILABLE(503, "unavailable", "The service is unavailable; try again");

  private final int status;
  private final String word;
  private final String title;

  ProblemType(int status, String word, String title) {
    this.status = status;
    this.word = word;
    this.title = title;
  }

  static ProblemType of(int status) {
    return Arrays.stream(values())
        .filter(type -> type.status == status)
        .findFirst()
        .orElse(status < INTERNAL.status ? INVALID_REQUEST : INTERNAL);
  }

  int status() {
    return status;
  }

  /** A relative URL. */
  String uri() {
    return "/v2/problems/" + word;
  }

  String word() {
    return word;
  }

  String title() {
    return title;
  }
}
