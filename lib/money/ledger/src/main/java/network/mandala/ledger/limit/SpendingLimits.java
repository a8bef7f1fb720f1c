package network.mandala.ledger.limit;

import java.util.Map;

/** The daily spending limits of projects. */
public interface SpendingLimits {
  /**
   * @throws network.mandala.ledger.project.UnknownProject if it was never registered
   */
  SpendingLimit of(String projectId);

  /**
   * Applies at once, also to what was spent earlier today.
   *
   * @param satoshisPerDay at least 1; null removes the limit
   * @throws network.mandala.ledger.project.UnknownProject if it was never registered
   */
  SpendingLimit set(String projectId, Long satoshisPerDay);

  /** The limits that are reached now, in satoshis by project ID. */
  Map<String, Long> reached();
}
