package network.mandala.activator.access;

/** How a request ended, as a metric label. */
enum Outcome {
  PASSED,
  TURNED_AWAY,
  UNPAID,
  BLOCKED,
  OVER_SHARE,
  UNKNOWN_HOST,
  MALFORMED,
  FAILED,
  /** For a missing or wrong credential. */
  UNAUTHENTICATED,
  PAYMENT_REQUIRED,
  /** After too many wrong credentials. */
  THROTTLED,
  /** The bridge did not answer. */
  UNCHECKED,
  /** By the proxy itself: a step of a sign-in, a handshake or a preflight. */
  ANSWERED,
  /** The caller hung up. */
  LEFT
}
