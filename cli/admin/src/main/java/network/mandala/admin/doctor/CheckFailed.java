package network.mandala.admin.doctor;

/** Ends a check. The message is the cause. */
final class CheckFailed extends RuntimeException {
  private static final long serialVersionUID = 1L;

  private final String remedy;

  CheckFailed(String cause, String remedy) {
    super(cause);
    this.remedy = remedy;
  }

  String remedy() {
    return remedy;
  }
}
