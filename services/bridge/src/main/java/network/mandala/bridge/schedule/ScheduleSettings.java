package network.mandala.bridge.schedule;

import java.time.Duration;
import java.util.List;
import network.mandala.runtime.config.ConfigReader;

/**
 * The provider's limits for scheduled exports.
 *
 * @param time of one export, with its upload and the reading back
 * @param allowAddresses the ranges in which a bucket may be although they are not public
 * @param denyAddresses the ranges that count as not public
 */
public record ScheduleSettings(
    Duration time, List<String> allowAddresses, List<String> denyAddresses) {
  public static ScheduleSettings read(ConfigReader in) {
    return new ScheduleSettings(
        in.duration("exports.time", Duration.ofHours(1), "timeout for a scheduled export"),
        in.cidrs(
            "exports.allowAddresses", "private address ranges in which a tenant's bucket may be"),
        in.cidrs("exports.denyAddresses", "public address ranges in which it may not be"));
  }
}
