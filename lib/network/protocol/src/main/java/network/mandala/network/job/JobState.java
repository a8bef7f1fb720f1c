package network.mandala.network.job;

import java.util.Locale;

/** Where a job is in its life. */
public enum JobState {
  PENDING,
  RUNNING,
  COMPLETED,
  FAILED,
  TIMEOUT,
  CANCELLED;

  public boolean isFinished() {
    return this != PENDING && this != RUNNING;
  }

  /** As it is written in messages. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
