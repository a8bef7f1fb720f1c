package network.mandala.terminal;

/**
 * What a person asked for did not happen. The message says what is wrong and what to do; it is all
 * that is shown.
 */
public final class Failure extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public Failure(String message) {
    super(message);
  }

  public Failure(String message, Throwable cause) {
    super(message, cause);
  }

  /** What an exception says; where it says nothing, what it is. */
  public static String words(Throwable thrown) {
    return thrown.getMessage() == null ? thrown.getClass().getSimpleName() : thrown.getMessage();
  }
}
