package network.mandala.kubernetes.tenant;

import java.time.Instant;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.metadata.ResourceAnnotations;

/**
 * The periods for which the operator reports an agent's usage. Each has its own annotation and its
 * own key in the ConfigMap {@link ReadRequests#metricsName}, so that readers do not displace each
 * other. The value is JSON: {@code request} repeats the annotation, and each figure maps epoch
 * seconds to values.
 */
public enum SeriesRange {
  QUARTER_HOUR(15),
  HOUR(60),
  SIX_HOURS(360),
  DAY(1440),
  WEEK(10_080);

  public static final int POINTS = 60;

  private final int minutes;

  SeriesRange(int minutes) {
    this.minutes = minutes;
  }

  public static Optional<SeriesRange> covering(int minutes) {
    return Stream.of(values()).filter(range -> minutes > 0 && range.minutes >= minutes).findFirst();
  }

  public int minutes() {
    return minutes;
  }

  public int stepSeconds() {
    return minutes * 60 / POINTS;
  }

  /** The time of the newest point, in epoch seconds. Prometheus aligns subqueries the same way. */
  public long end(Instant now) {
    return now.getEpochSecond() / stepSeconds() * stepSeconds();
  }

  public String key() {
    return "series-" + minutes;
  }

  public String annotation() {
    return ResourceAnnotations.SERIES_PREFIX + minutes;
  }
}
