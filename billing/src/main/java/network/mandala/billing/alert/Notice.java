package network.mandala.billing.alert;

import java.time.Instant;
import java.util.List;

/**
 * The content of an alert, for any channel. Amounts are satoshis.
 *
 * @param name of the project as people call it; given by the tenant
 * @param thresholds those that were crossed, highest first
 * @param depositAddress null if it has none
 */
record Notice(
    String projectId,
    String name,
    String project,
    String network,
    Direction direction,
    long balance,
    List<Long> thresholds,
    Severity urgency,
    Instant at,
    String depositAddress) {

  Notice {
    thresholds = List.copyOf(thresholds);
  }
}
