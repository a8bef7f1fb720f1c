package network.mandala.scheduler.job;

import java.time.Duration;

/** A job cannot start now, although there is a slot for it. */
public final class NotAdmitted extends Exception {
  private final transient Postponement postponement;

  public NotAdmitted(Postponement postponement) {
    super(postponement.why().message());
    this.postponement = postponement;
  }

  public NotAdmitted(Cause why, Duration delay) {
    this(new Postponement(why, delay, 0));
  }

  public Postponement postponement() {
    return postponement;
  }
}
