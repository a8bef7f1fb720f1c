package network.mandala.bridge.provider;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.util.List;

/**
 * The installation at a glance.
 *
 * @param backup null without a schedule
 */
@JsonInclude(JsonInclude.Include.NON_NULL)
public record Overview(
    List<NodeCapacity> nodes,
    long earnedTodaySatoshis,
    long earnedThisMonthSatoshis,
    long balancesSatoshis,
    long debtsSatoshis,
    int projects,
    Backup backup,
    Backup ledgerBackup) {
  /** A CronJob of backups. Times are null until there was such a run. */
  @JsonInclude(JsonInclude.Include.NON_NULL)
  public record Backup(String schedule, String lastStartedAt, String lastSucceededAt) {}
}
