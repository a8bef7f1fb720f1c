package network.mandala.network.job;

import java.util.Locale;

/** How a job is paid. */
public enum Terms {
  /** From the payer's balance at the provider, when the work is done. */
  PREPAID,
  /** The payer signs an acknowledgment of the amount after it has checked the result. */
  POSTPAID;

  /** As it is written in messages. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
