package network.mandala.billing.tick;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.Predicate;
import network.mandala.billing.config.BillingConfig.Sources;
import network.mandala.billing.config.BillingConfig.Windows;
import network.mandala.billing.metering.MeterConversion;
import network.mandala.billing.metering.Owners;
import network.mandala.billing.metering.Reservations;
import network.mandala.billing.metering.ScrapeCoverage;
import network.mandala.billing.metering.Usage;
import network.mandala.billing.metering.UsageAccumulator;
import network.mandala.billing.metering.WindowRange;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.PrometheusFault;
import network.mandala.prometheus.SampleRules;
import network.mandala.prometheus.Samples;
import network.mandala.prometheus.Series;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queries the usage of a range of windows. Not thread-safe.
 *
 * <p>It reads raw samples, because {@code increase()} extrapolates and its windows do not add up.
 * CPU and memory are those of the pod's cgroup, which outlives restarted containers, so a crash
 * loop is not free. Every query names its scrape job, which a pod cannot forge.
 */
final class UsageReader {

  private static final int MAX_SERIES = 5_000_000;

  /** With more pods than this, the query selects all. */
  private static final int MAX_NAMED = 300;

  /** Allows for clock skew between scrapers. */
  private static final Duration CLOCKS = Duration.ofMinutes(5);

  /**
   * Owners that were seen this long before a window still count, which covers a restart of the
   * operator.
   */
  private static final Duration OWNERS_REMEMBERED = Duration.ofMinutes(15);

  private static final Logger log = LoggerFactory.getLogger(UsageReader.class);

  private final Samples samples;
  private final Sources sources;
  private final Windows windows;
  private final BillingMetrics metrics;
  private final Map<WindowRange, ScrapeCoverage> kubelets = new HashMap<>();
  private final Map<WindowRange, Owners> owners = new HashMap<>();

  UsageReader(Samples samples, Sources sources, Windows windows, BillingMetrics metrics) {
    this.samples = samples;
    this.sources = sources;
    this.windows = windows;
    this.metrics = metrics;
  }

  /** When each target of the source was scraped, around these windows. */
  ScrapeCoverage health(Source source, WindowRange windowRange) {
    long staleness = windows.staleness().toMillis();
    // What is new in the first window is judged by the scrapes of a while before it.
    long from = windowRange.start() - 3 * staleness;
    // A scrape beyond the staleness says that all before it is known.
    long to = windowRange.end() + 2 * staleness;
    var health = new ScrapeCoverage(staleness, from);
    var question =
        new PromQuery(
            PromQl.range(
                PromQl.selector("up", source.matchers(sources)), Duration.ofMillis(to - from + 1)),
            Instant.ofEpochMilli(to),
            new SampleRules(from - 1, to, 1, MAX_SERIES));
    ask(question, health::add);
    return health;
  }

  /** The newest scrape of a source that Prometheus has now, by its own clock; 0: none. */
  long newest(Source source, Instant now) {
    var found = new long[1];
    var question =
        new PromQuery(
            PromQl.newest(PromQl.selector("up", source.matchers(sources))),
            now,
            new SampleRules(
                now.minus(CLOCKS).toEpochMilli(), now.plus(CLOCKS).toEpochMilli(), 1e13, 10));
    ask(
        question,
        series -> {
          if (series.count() == 1) {
            found[0] = Math.round(series.value(0) * 1000);
          }
        });
    return found[0];
  }

  /** Whether a scrape that the meter needs is missing in one of the windows. */
  boolean hasHole(Metering metering, WindowRange windowRange, int window, ScrapeCoverage health) {
    long start = windowRange.start(window);
    long end = windowRange.end(window);
    return health.hasAnyHole(start, end)
        || (metering.less() != null && kubelets(windowRange).hasAnyHole(start, end));
  }

  /** These windows are over by the operator's scrapes, so an answer that ends early is a hole. */
  private ScrapeCoverage kubelets(WindowRange windowRange) {
    return kubelets.computeIfAbsent(
        windowRange,
        range -> {
          var health = health(Source.CADVISOR, range);
          health.addScrape(range.end() + windows.staleness().toMillis());
          return health;
        });
  }

  /** A fault leaves the usage unitemized, because it must not hold up the charges. */
  Owners owners(WindowRange windowRange) {
    return owners.computeIfAbsent(windowRange, this::loadOwners);
  }

  private Owners loadOwners(WindowRange windowRange) {
    long from = windowRange.start() - OWNERS_REMEMBERED.toMillis();
    long to = windowRange.end() + windows.staleness().toMillis();
    var selector = PromQl.selector("mandala_cost_owner", sources.operator());
    var found = new Owners();
    try {
      ask(
          new PromQuery(
              PromQl.last(selector, Duration.ofMillis(to - from)),
              Instant.ofEpochMilli(to),
              new SampleRules(from, to, 1, MAX_SERIES, true)),
          found::add);
    } catch (PrometheusFault fault) {
      metrics.failed(fault);
      log.warn(
          "Usage from {} is charged, but not itemized by agent: {}",
          windowRange.window(0).start(),
          fault.getMessage());
    }
    return found;
  }

  /** What every namespace used, in the quanta of the meter. */
  List<Usage> usage(Metering metering, WindowRange windowRange, ScrapeCoverage health) {
    var usages =
        metering.less() == null
            ? read(metering, windowRange, health, UsageAccumulator::result)
            : Reservations.unused(
                read(metering, windowRange, health, UsageAccumulator::resultByPod),
                read(
                    metering.less(),
                    windowRange,
                    kubelets(windowRange),
                    UsageAccumulator::resultByPod),
                windowRange.count());
    return metering.meter().isOptional()
        ? usages.stream()
            .map(usage -> Reservations.inQuantaOf(metering.meter(), usage, windowRange.count()))
            .toList()
        : usages;
  }

  private List<Usage> read(
      Metering metering,
      WindowRange windowRange,
      ScrapeCoverage health,
      Function<UsageAccumulator, List<Usage>> result) {
    var usages = new ArrayList<Usage>();
    var isCharged = charged(metering, windowRange);
    int things = 0;
    for (var selector : metering.selectors()) {
      var accumulator =
          new UsageAccumulator(
              metering.measure(), windowRange, health, windows.staleness().toMillis());
      var question =
          new PromQuery(
              PromQl.range(selector, Duration.ofMillis(accumulator.to() - accumulator.from() + 1)),
              Instant.ofEpochMilli(accumulator.to()),
              new SampleRules(
                  accumulator.from() - 1,
                  accumulator.to(),
                  metering.measure().highest(),
                  MAX_SERIES));
      ask(
          question,
          series -> {
            if (isCharged.test(series)) {
              accumulator.add(series);
            }
          });
      if (metering.measure().kind() == MeterConversion.Kind.COUNTER) {
        findEarlier(accumulator, selector, metering.measure());
      }
      things += accumulator.things();
      metrics.refused(accumulator.refused());
      usages.addAll(result.apply(accumulator));
    }
    metrics.things(metering.meter(), things);
    return usages;
  }

  /** A kubelet's figure for a volume counts only if it describes that volume alone. */
  private Predicate<Series> charged(Metering metering, WindowRange windowRange) {
    if (metering.source() != Source.KUBELET) {
      return _ -> true;
    }
    // The history covers an outage of the operator.
    long from = windowRange.start() - windows.history().toMillis();
    long to = windowRange.end() + windows.staleness().toMillis();
    var query =
        PromQl.withOwnFileSystem(
            PromQl.selector("kubelet_volume_stats_capacity_bytes", sources.kubelet()),
            PromQl.selector("mandala_volume_capacity_bytes", sources.operator()),
            Duration.ofMillis(to - from));
    var rules = new SampleRules(from, to, metering.measure().highest(), MAX_SERIES);
    var claims = new HashSet<String>();
    ask(new PromQuery(query, Instant.ofEpochMilli(to), rules), own -> claims.add(claim(own)));
    return series -> claims.contains(claim(series));
  }

  private static String claim(Series series) {
    return series.label("namespace") + "/" + series.label("persistentvolumeclaim");
  }

  /** Counters that seem to begin in these windows, but may have been there before a gap. */
  private void findEarlier(UsageAccumulator accumulator, String selector, MeterConversion measure) {
    var pods = accumulator.podsWithoutHistory();
    if (pods.isEmpty()) {
      return;
    }
    var narrowed = pods.size() > MAX_NAMED ? selector : PromQl.ofPods(selector, pods);
    long at = accumulator.from();
    var question =
        new PromQuery(
            PromQl.last(narrowed, windows.history()),
            Instant.ofEpochMilli(at),
            new SampleRules(
                at - windows.history().toMillis() - 1, at, measure.highest(), MAX_SERIES));
    ask(question, earlier -> accumulator.remember(earlier, windows.history().toMillis()));
  }

  private void ask(PromQuery question, java.util.function.Consumer<Series> consumer) {
    metrics.answered(samples.ask(question, consumer));
  }
}
