package network.mandala.llama;

/** The model cannot be served until its file or settings change. */
public final class ModelLoadException extends RuntimeException {
  private final String reason;

  /**
   * @param reason in a pod, a value of the CRD's {@code RunnerReason}
   * @param message for the model's owner
   */
  public ModelLoadException(String reason, String message) {
    super(message);
    this.reason = reason;
  }

  public String reason() {
    return reason;
  }
}
