package network.mandala.scheduler.job;

/** Why a job waits or has ended: a reason for programs and a message for people. */
public record Cause(Reason reason, String message) {
  public enum Reason {
    QUEUED,
    REQUEUED,
    PREEMPTED,
    NO_RUNNER,
    INSUFFICIENT_FUNDS,
    BUDGET_TOO_SMALL,
    INPUT_MISSING,
    INPUT_TOO_LARGE,
    INVALID_SPEC,
    COMPLETED,
    CANCELLED,
    DEADLINE_EXCEEDED,
    TIMED_OUT,
    TOO_MANY_WINDOWS,
    RUNNER_FAILED;

    public Cause because(String message) {
      return new Cause(this, message);
    }
  }
}
