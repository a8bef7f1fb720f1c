package network.mandala.gateway.offload;

import java.time.Duration;
import network.mandala.inference.client.RunnerFailed;

/** The result of offering a call to a peer, as a metric label. */
enum Outcome {
  ANSWERED("answered", 0, ""),
  FULL("full", 1, ""),
  NO_MODEL("no-model", 0, ""),
  TOO_EXPENSIVE(
      "dearer", 0, "is more expensive than this installation; set offload.anyPrice to use it"),
  UNPAID(
      "payment-required",
      60,
      "requires payment; its provider must map this gateway's key to a funded project"),
  NOT_ALLOWED("not-allowed", 60, "does not allow this gateway's key; ask its provider to add it"),
  REFUSED("refused", 0, "rejected a call; compare models, limits and clocks"),
  INVALID("invalid", 60, "returned no validly signed response; check its key in offload.peers"),
  UNREACHABLE("unreachable", 30, "is unreachable"),
  TIMEOUT("timeout", 10, "timed out"),
  FAILED("failed", 10, "returned an error");

  private final String word;
  private final Duration cooldown;
  private final String advice;

  /**
   * @param cooldownSeconds how long the peer is skipped afterward
   * @param advice for the log; empty if no action is needed
   */
  Outcome(String word, int cooldownSeconds, String advice) {
    this.word = word;
    this.cooldown = Duration.ofSeconds(cooldownSeconds);
    this.advice = advice;
  }

  static Outcome of(RunnerFailed failed) {
    if (failed.isTimeout()) {
      return TIMEOUT;
    }
    return switch (failed.status()) {
      case 400, 404, 413 -> REFUSED;
      case 401, 403 -> NOT_ALLOWED;
      case 402 -> UNPAID;
      case 429, 503 -> FULL;
      default -> failed.isRetryable() ? UNREACHABLE : failed.status() == 0 ? INVALID : FAILED;
    };
  }

  String word() {
    return word;
  }

  Duration cooldown() {
    return cooldown;
  }

  String advice() {
    return advice;
  }
}
