package network.mandala.billing.tick;

import java.time.Instant;
import java.util.List;
import network.mandala.billing.config.BillingConfig;
import network.mandala.billing.metering.ScrapeCoverage;
import network.mandala.billing.metering.WindowRange;
import network.mandala.billing.tick.Charges.Unseen;
import network.mandala.ledger.debit.Debits;
import network.mandala.ledger.debit.MissingWindow;
import network.mandala.prometheus.PrometheusFault;
import network.mandala.prometheus.QueryBudget;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Retries windows with missing data, which Prometheus may have received since. After a deadline,
 * known usage is charged and the rest is written off. Not thread-safe.
 */
final class Backfill {

  private static final Logger log = LoggerFactory.getLogger(Backfill.class);
  private static final int LOOKED_AT = 2000;

  /** One query for scrape coverage and one for usage. */
  private static final int QUERIES = 2;

  /** Reservations need the coverage, usage and earlier samples of the kubelets too. */
  private static final int RESERVATION_QUERIES = QUERIES + 3;

  /** All meters of a window share the query for owners. */
  private static final int OWNER_QUERIES = 1;

  private final Debits debits;
  private final BillingConfig config;
  private final BillingMetrics metrics;
  private final List<Metering> meterings;
  private long turn;

  Backfill(Debits debits, BillingConfig config, BillingMetrics metrics, List<Metering> meterings) {
    this.debits = debits;
    this.config = config;
    this.metrics = metrics;
    this.meterings = meterings;
  }

  /**
   * Retries one open window, in rotation, if the query budget allows.
   *
   * @return how many receipts are new
   */
  int run(UsageReader reader, QueryBudget questions, ProjectIndex directory, Instant now) {
    if (questions.left() < RESERVATION_QUERIES + OWNER_QUERIES) {
      return 0;
    }
    var open = debits.openMissing(LOOKED_AT);
    if (open.isEmpty()) {
      return 0;
    }
    var deadline = now.minus(config.windows().writeOffAfter());
    var oldest = open.getFirst();
    try {
      if (oldest.window().end().isBefore(deadline)) {
        return giveUp(oldest, open, reader, questions, directory);
      }
      return tryAgain(open.get((int) (turn++ % open.size())), reader, directory);
    } catch (PrometheusFault fault) {
      metrics.failed(fault);
      return 0;
    }
  }

  private int tryAgain(MissingWindow missing, UsageReader reader, ProjectIndex directory) {
    var metering = metering(missing);
    var windowRange = windowRange(missing);
    var health = health(metering, windowRange, reader);
    if (reader.hasHole(metering, windowRange, 0, health)) {
      return 0;
    }
    int receipts = charge(metering, windowRange, Unseen.WAITS, reader, directory, health);
    debits.filled(List.of(missing));
    log.info(
        "Filled {} of the window at {} from history",
        missing.meter().text(),
        missing.window().start());
    return receipts;
  }

  /** All meters of the oldest window, since they are written off together. */
  private int giveUp(
      MissingWindow oldest,
      List<MissingWindow> open,
      UsageReader reader,
      QueryBudget questions,
      ProjectIndex directory) {
    var together =
        open.stream().filter(one -> !one.window().end().isAfter(oldest.window().end())).toList();
    int needed = together.stream().mapToInt(one -> queries(metering(one))).sum();
    if (questions.left() < needed + OWNER_QUERIES) {
      return 0;
    }
    int receipts = 0;
    for (var missing : together) {
      var metering = metering(missing);
      var windowRange = windowRange(missing);
      var health = health(metering, windowRange, reader);
      receipts += charge(metering, windowRange, Unseen.IS_GIVEN_UP, reader, directory, health);
    }
    int given = debits.writeOff(oldest.window().end().plusMillis(1), "not seen in time");
    log.warn("Wrote off {} windows without data, up to {}", given, oldest.window().end());
    return receipts;
  }

  /** Used disk space also needs the query for the sizes of the file systems. */
  private static int queries(Metering metering) {
    if (metering.less() != null) {
      return RESERVATION_QUERIES;
    }
    return metering.source() == Source.KUBELET ? QUERIES + 1 : QUERIES;
  }

  private int charge(
      Metering metering,
      WindowRange windowRange,
      Unseen unseen,
      UsageReader reader,
      ProjectIndex directory,
      ScrapeCoverage health) {
    var charges = new Charges(directory);
    charges.add(
        metering,
        windowRange,
        reader.usage(metering, windowRange, health),
        reader.owners(windowRange),
        unseen);
    return charges.charge(debits, metrics);
  }

  private ScrapeCoverage health(Metering metering, WindowRange windowRange, UsageReader reader) {
    var health = reader.health(metering.source(), windowRange);
    // The window was read because there were later scrapes: an answer that ends early is a hole.
    health.addScrape(windowRange.end() + config.windows().staleness().toMillis());
    return health;
  }

  private Metering metering(MissingWindow missing) {
    return meterings.stream()
        .filter(one -> one.meter() == missing.meter())
        .findFirst()
        .orElseThrow(() -> new IllegalStateException("nobody meters " + missing.meter().text()));
  }

  private static WindowRange windowRange(MissingWindow missing) {
    return WindowRange.of(missing.window().start(), missing.window().length(), 1);
  }
}
