package network.mandala.ledger.debit;

import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.Window;

/**
 * A window without usage data.
 *
 * @param projectId whose, or {@link #EVERY_PROJECT}
 */
public record MissingWindow(String projectId, Meter meter, Window window) {
  /** When the meter told nothing at all. */
  public static final String EVERY_PROJECT = "*";

  public static MissingWindow ofEveryProject(Meter meter, Window window) {
    return new MissingWindow(EVERY_PROJECT, meter, window);
  }
}
