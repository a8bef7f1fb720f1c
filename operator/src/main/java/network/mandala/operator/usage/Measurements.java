package network.mandala.operator.usage;

import java.io.IOException;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.OptionalLong;
import network.mandala.operator.config.PrometheusConfig;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.PrometheusClient;
import network.mandala.prometheus.SampleRules;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Polls Prometheus and caches the latest measurement of each spore. Thread-safe. */
public final class Measurements implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Measurements.class);

  /** How long a measurement is used while Prometheus is unavailable. */
  private static final Duration MAX_AGE = Duration.ofMinutes(5);

  private static final double MEBIBYTE = 1 << 20;
  private static final int SECONDS_PER_MINUTE = 60;
  private static final int MILLIS = 1000;

  /** Only the size of a response is limited. */
  static final SampleRules ANY_SAMPLE =
      new SampleRules(0, Long.MAX_VALUE, Double.MAX_VALUE, Integer.MAX_VALUE);

  private final PrometheusConfig config;
  private final PrometheusClient prometheus;
  private final SporeQueries queries;
  private final Clock clock;

  private final PeriodicTasks loop = new PeriodicTasks();
  private volatile Runnable listener = () -> {};
  private volatile Round latest;
  private volatile boolean failing;

  /** A spore. */
  private record Key(String namespace, String name) {}

  /** The results of one poll. Missing usage counts as zero. */
  private record Round(
      Instant at, Map<Key, Double> cpu, Map<Key, Double> memory, Map<Key, Double> p99) {}

  /**
   * @throws IOException if the CA file cannot be read
   */
  public Measurements(PrometheusConfig config, Clock clock) throws IOException {
    this.config = config;
    this.clock = clock;
    this.prometheus =
        config.server().url() == null ? null : new PrometheusClient(config.server(), clock);
    this.queries = new SporeQueries(config);
  }

  /** Sets the listener that is called after each poll. */
  public void onRound(Runnable listener) {
    this.listener = listener;
  }

  /** Starts polling in the background. */
  public void start() {
    if (prometheus != null) {
      loop.every(Duration.ZERO, config.interval(), "measure", this::poll, () -> listener.run());
    }
  }

  public Measurement of(String namespace, String name) {
    if (prometheus == null) {
      return new Measurement.Off();
    }
    var round = latest;
    if (failing && (round == null || round.at().plus(MAX_AGE).isBefore(clock.instant()))) {
      return new Measurement.Failed();
    }
    if (round == null) {
      return new Measurement.Awaited();
    }
    var key = new Key(namespace, name);
    var p99 = round.p99().get(key);
    return new Measurement.Taken(
        round.at(),
        Math.round(round.cpu().getOrDefault(key, 0.0) * MILLIS),
        Math.round(round.memory().getOrDefault(key, 0.0) * SECONDS_PER_MINUTE / MEBIBYTE),
        p99 == null ? OptionalLong.empty() : OptionalLong.of(Math.round(p99 * MILLIS)));
  }

  private void poll() {
    try {
      var now = clock.instant();
      latest =
          new Round(
              now,
              bySpore(queries.cpuSeconds(), now),
              bySpore(queries.memoryByteMinutes(), now),
              bySpore(queries.p99Seconds(), now));
      failing = false;
    } catch (RuntimeException e) {
      if (!failing && !Thread.currentThread().isInterrupted()) {
        log.warn("Cannot query the usage of spores, will retry: {}", e.getMessage());
      }
      failing = true;
    }
  }

  private Map<Key, Double> bySpore(String promql, Instant now) {
    var values = new HashMap<Key, Double>();
    prometheus.ask(
        new PromQuery(promql, now, ANY_SAMPLE),
        series -> {
          // The client drops NaN, which is the latency of a spore without traffic.
          if (series.count() > 0) {
            var exported = series.label("exported_namespace");
            var namespace = exported.isEmpty() ? series.label("namespace") : exported;
            values.merge(new Key(namespace, series.label("app")), series.value(0), Math::max);
          }
        });
    return values;
  }

  @Override
  public void close() {
    loop.cancel();
    if (prometheus != null) {
      prometheus.close();
    }
  }
}
