package network.mandala.billing.metering;

/**
 * How a kind of series becomes quanta of a meter.
 *
 * <p>A <em>counter</em> counts quanta itself. A <em>gauge</em> says how much there is, and its
 * quanta are the area below it.
 *
 * @param scale quanta for each unit of a counter's value; 1 for a gauge
 * @param millisPerQuantum of a gauge: how long one unit lasts for a quantum; 1 for a counter
 * @param highest the highest plausible sample
 * @param mostPerSecond the highest plausible rate of one series, in quanta
 */
public record MeterConversion(
    Kind kind, double scale, long millisPerQuantum, double highest, long mostPerSecond) {

  /** What the values of a series mean. */
  public enum Kind {
    COUNTER,
    GAUGE
  }

  /** Seconds of a core become core-microseconds; a pod has at most 4096 cores. */
  public static final MeterConversion CPU = counter(1e6, 4096_000_000L);

  /** Bytes; an interface has at most 10 terabits per second. */
  public static final MeterConversion NETWORK = counter(1, 1_250_000_000_000L);

  /** Bytes become byte-seconds; a pod has at most 256 TiB. */
  public static final MeterConversion MEMORY = gauge(1000, 1L << 48);

  /** Bytes become byte-seconds; a volume has at most 8 EiB. */
  public static final MeterConversion DISK = gauge(1000, 1L << 62);

  /** Millicores become core-microseconds; a pod has at most 4096 cores. */
  public static final MeterConversion MILLICORES = gauge(1, 4_096_000);

  /** Units become unit-milliseconds; a pod has at most 1024. */
  public static final MeterConversion UNITS = gauge(1, 1024);

  private static MeterConversion counter(double scale, long mostPerSecond) {
    // A century at full speed; above that a double could not count quanta.
    return new MeterConversion(
        Kind.COUNTER,
        scale,
        1,
        Math.min(mostPerSecond * 3.2e9 / scale, 9e15 / scale),
        mostPerSecond);
  }

  private static MeterConversion gauge(long millisPerQuantum, long highest) {
    return new MeterConversion(Kind.GAUGE, 1, millisPerQuantum, highest, Long.MAX_VALUE);
  }

  /** Stored bytes belong to no pod: a pod in their labels is the one that was scraped. */
  boolean isOfPods() {
    return !equals(DISK);
  }

  /** The quanta that a counter has counted. */
  long counted(double value) {
    return Math.round(value * scale);
  }
}
