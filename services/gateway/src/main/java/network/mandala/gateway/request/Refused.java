package network.mandala.gateway.request;

import java.util.List;
import network.mandala.inference.client.RunnerFailed;

/** Rejects a call with an HTTP status and a stable error code. */
public final class Refused extends RuntimeException {
  private final int status;
  private final String error;
  private final List<String> details;
  private final String payment;

  public Refused(int status, String error) {
    this(status, error, List.of());
  }

  /**
   * @param details for people; must not quote the request
   */
  public Refused(int status, String error, List<String> details) {
    this(status, error, details, "");
  }

  private Refused(int status, String error, List<String> details, String payment) {
    super(error, null, false, false);
    this.payment = payment;
    this.status = status;
    this.error = error;
    this.details = List.copyOf(details);
  }

  /** The error to return when a Runner fails. */
  public static Refused of(RunnerFailed failure) {
    if (failure.isTimeout()) {
      return new Refused(504, "runner-timeout");
    }
    return switch (failure.status()) {
      case 400 ->
          new Refused(
              400,
              failure.contextExceeded().isPresent() ? "context-window-exceeded" : "runner-refused",
              failure.explanation().stream().toList());
      case 429 -> capacityExhausted();
      default -> new Refused(500, "internal-error");
    };
  }

  public static Refused capacityExhausted() {
    return new Refused(429, "capacity-exhausted");
  }

  /**
   * @param payment a signed payment request, as JSON
   */
  public static Refused paymentRequired(String payment, List<String> details) {
    return new Refused(402, "payment-required", details, payment);
  }

  /** The signed payment request as JSON; empty if there is none. */
  public String payment() {
    return payment;
  }

  public int status() {
    return status;
  }

  public String error() {
    return error;
  }

  public List<String> details() {
    return details;
  }
}
