package network.mandala.tenant.api.view;

import java.util.List;

/**
 * A project's balance over time.
 *
 * @param stepSeconds 3600 or 86400
 * @param points one for every step, oldest first; the last one is not over yet
 */
public record HistoryView(long stepSeconds, List<Point> points) {
  /**
   * An hour or a day, in UTC.
   *
   * @param start ISO 8601
   * @param balanceSatoshis what could be spent at its end
   * @param paidSatoshis all that came in, also credits and transfers
   * @param spentSatoshis what was charged for usage and model calls
   */
  public record Point(String start, long balanceSatoshis, long paidSatoshis, long spentSatoshis) {}
}
