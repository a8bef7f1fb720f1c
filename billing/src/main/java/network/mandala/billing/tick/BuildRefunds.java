package network.mandala.billing.tick;

import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import network.mandala.accounting.money.Millisatoshis;
import network.mandala.accounting.money.Satoshis;
import network.mandala.accounting.price.Cost;
import network.mandala.accounting.usage.Meter;
import network.mandala.accounting.usage.MeterItem;
import network.mandala.accounting.usage.Window;
import network.mandala.billing.config.BillingConfig;
import network.mandala.billing.metering.Usage;
import network.mandala.billing.metering.UsageAccumulator;
import network.mandala.billing.metering.WindowRange;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.debit.Debits;
import network.mandala.ledger.journal.KeyReused;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.SampleRules;
import network.mandala.prometheus.Samples;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives back what build attempts cost that failed through the provider's fault. Their usage is
 * charged like any other, because the operator's verdict can come long after its windows. The
 * credit is an ordinary adjustment, so receipts stay as they are. The verdict must rest only on
 * what a tenant cannot provoke. Crashes and concurrent runs are safe, because each attempt has one
 * idempotency key. Not thread-safe.
 */
public final class BuildRefunds implements Runnable {

  private static final Logger log = LoggerFactory.getLogger(BuildRefunds.class);
  private static final int MOST_PER_RUN = 10;
  private static final int MAX_SERIES = 100_000;
  private static final double MAX_EPOCH_SECONDS = 1e13;
  private static final Set<Meter> OF_PODS =
      Set.of(Meter.CPU, Meter.MEMORY, Meter.NETWORK, Meter.UNUSED_CPU, Meter.UNUSED_MEMORY);

  private record Attempt(String namespace, String pod, Instant started) {
    String key() {
      return "build:%s:%s:%d".formatted(namespace, pod, started.getEpochSecond());
    }
  }

  private final Samples samples;
  private final Ledger ledger;
  private final Debits debits;
  private final BillingConfig config;
  private final Clock clock;
  private final List<Metering> meterings;
  private final ProjectIndex directory = new ProjectIndex();

  /** The exported metrics describe whole windows, which queries for one pod would distort. */
  private final BillingMetrics unexported = new BillingMetrics(new SimpleMeterRegistry());

  /** For each attempt, a time by which its usage has ended. */
  private final Map<Attempt, Instant> ends = new HashMap<>();

  private final Set<Attempt> done = new HashSet<>();

  public BuildRefunds(
      Samples samples, Ledger ledger, Debits debits, BillingConfig config, Clock clock) {
    this.samples = samples;
    this.ledger = ledger;
    this.debits = debits;
    this.config = config;
    this.clock = clock;
    meterings =
        Metering.all(config.sources(), config.namespacePrefix(), config.disk()).stream()
            .filter(one -> OF_PODS.contains(one.meter()))
            .filter(one -> !one.meter().isOptional() || config.pricing().charges(one.meter()))
            .toList();
  }

  @Override
  public void run() {
    var now = clock.instant();
    var attempts = findAttempts(now);
    ends.keySet().retainAll(attempts);
    done.retainAll(attempts);
    attempts.removeAll(done);
    if (attempts.isEmpty()) {
      return;
    }
    attempts.forEach(it -> ends.putIfAbsent(it, now.plus(config.windows().staleness())));
    directory.update(ledger.projects().open(), now);
    var charged = chargedUntil();
    var due = attempts.stream().filter(it -> ends.get(it).isBefore(charged)).limit(MOST_PER_RUN);
    for (var attempt : due.toList()) {
      directory.find(attempt.namespace()).ifPresent(projectId -> refund(projectId, attempt));
      done.add(attempt);
    }
  }

  private Set<Attempt> findAttempts(Instant now) {
    var history = config.windows().history();
    var selector = PromQl.selector("mandala_free_build_start_seconds", config.sources().operator());
    var rules =
        new SampleRules(
            now.minus(history).toEpochMilli(),
            now.toEpochMilli(),
            MAX_EPOCH_SECONDS,
            MAX_SERIES,
            true);
    var attempts = new HashSet<Attempt>();
    samples.ask(
        new PromQuery(
            PromQl.last(selector, history), Instant.ofEpochMilli(now.toEpochMilli()), rules),
        series -> {
          if (series.count() > 0) {
            attempts.add(
                new Attempt(
                    UsageAccumulator.own(series, "namespace"),
                    series.label("object_name"),
                    Instant.ofEpochSecond(Math.round(series.value(0)))));
          }
        });
    return attempts;
  }

  private Instant chargedUntil() {
    return meterings.stream()
        .map(one -> debits.cursor(one.meter()).orElse(Instant.MIN))
        .min(Instant::compareTo)
        .orElseThrow();
  }

  private void refund(String projectId, Attempt attempt) {
    var cost = costOf(attempt);
    // Rounded up, because a short attempt costs less than the journal's smallest amount.
    long satoshis = cost.wholeSatoshis().value() + Long.signum(cost.remainder().value());
    if (satoshis == 0) {
      return;
    }
    var reason =
        "build attempt %s is free: it failed through the provider's fault".formatted(attempt.pod());
    try {
      ledger.journal().adjust(projectId, Satoshis.of(satoshis), attempt.key(), reason, "billing");
    } catch (KeyReused e) {
      log.info("An earlier refund of build {} stands", attempt.pod());
    }
  }

  /** The pod's share of each window, read and priced as its charge was. */
  private Millisatoshis costOf(Attempt attempt) {
    var length = config.windows().length();
    var first = Window.containing(attempt.started(), length).start();
    long count = Math.max(0, Duration.between(first, ends.get(attempt)).dividedBy(length)) + 1;
    var windows = WindowRange.of(first, length, Math.toIntExact(count));
    var reader = new UsageReader(samples, config.sources(), config.windows(), unexported);
    var total = Millisatoshis.ZERO;
    for (var metering : meterings) {
      var health = reader.health(metering.source(), windows);
      for (var usage : reader.usage(metering.ofPod(attempt.pod()), windows, health)) {
        if (usage.namespace().equals(attempt.namespace())) {
          total = total.plus(price(metering.meter(), usage, windows));
        }
      }
    }
    return total;
  }

  private Millisatoshis price(Meter meter, Usage usage, WindowRange windows) {
    var total = Millisatoshis.ZERO;
    long carry = 0;
    for (int i = 0; i < windows.count(); i++) {
      if (usage.quantity(i) > 0) {
        var prices = ledger.prices().at(windows.window(i).start());
        var price = prices.priceOf(MeterItem.of(meter, "")).orElse(Millisatoshis.ZERO);
        var cost = Cost.of(meter, usage.quantity(i), price, carry);
        total = total.plus(cost.amount());
        carry = cost.carry();
      }
    }
    return total;
  }
}
