package network.mandala.wallet.chain;

import org.jspecify.annotations.Nullable;

/** A blockchain service gave no usable response; retry later. The message has no secrets. */
public final class ChainServiceUnavailable extends RuntimeException {
  /** The kinds that have different remedies. */
  public enum Reason {
    UNREACHABLE,
    DENIED,
    RATE_LIMITED,
    UNEXPECTED
  }

  private final Reason reason;

  public ChainServiceUnavailable(String message) {
    this(Reason.UNEXPECTED, message, null);
  }

  ChainServiceUnavailable(Reason reason, String message, @Nullable Throwable cause) {
    super(message, cause);
    this.reason = reason;
  }

  public Reason reason() {
    return reason;
  }
}
