package network.mandala.prometheus;

import java.util.EnumMap;
import java.util.Map;
import network.mandala.prometheus.SampleRules.Dropped;

/** Counts the series and samples of a response. Not thread-safe. */
public final class Answer {

  private final Map<Dropped, Long> dropped = new EnumMap<>(Dropped.class);
  private long series;
  private long samples;

  public long series() {
    return series;
  }

  /** The usable samples. */
  public long samples() {
    return samples;
  }

  /** Dropped samples by reason. Reasons with a count of zero are absent. */
  public Map<Dropped, Long> dropped() {
    return Map.copyOf(dropped);
  }

  void count(Series one) {
    series++;
    samples += one.count();
  }

  void drop(Dropped why) {
    dropped.merge(why, 1L, Long::sum);
  }
}
