package network.mandala.bridge.metric;

/** Why a request was rejected before its handler. */
public enum RejectionReason {
  /** Unsigned, wrongly signed or replayed. */
  NOT_SIGNED("not_signed"),
  /** Rate limited. */
  TOO_OFTEN("too_often"),
  /** It is larger than it may be, or did not come in time. */
  BODY("body"),
  /** There is no such route. */
  NO_ROUTE("no_route"),
  /** The ledger did not answer. */
  LEDGER("ledger");

  private final String word;

  RejectionReason(String word) {
    this.word = word;
  }

  String word() {
    return word;
  }
}
