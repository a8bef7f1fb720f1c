package network.mandala.billing;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Timer;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import network.mandala.ledger.audit.Audit;
import network.mandala.ledger.audit.AuditReport;
import network.mandala.ledger.audit.AuditReport.Check;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Audits the ledger periodically. A failed run does not advance the last-run metric, which an alert
 * rule watches.
 */
public final class AuditJob implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(AuditJob.class);

  /** Delays the first audit, so a crash-looping process still does other work. */
  private static final Duration FIRST = Duration.ofSeconds(30);

  /** Limits how many findings are logged. */
  private static final int MAX_LINES = 100;

  private final Audit audit;
  private final Duration interval;
  private final InstantSource clock;
  private final AtomicLong lastRun = new AtomicLong();
  private final AtomicLong lastSuccess = new AtomicLong();
  private final Map<Check, AtomicLong> problems = new EnumMap<>(Check.class);
  private final Counter failures;
  private final Timer duration;
  private final PeriodicTasks tasks = new PeriodicTasks();

  public AuditJob(Audit audit, Duration interval, MeterRegistry registry, InstantSource clock) {
    this.audit = audit;
    this.interval = interval;
    this.clock = clock;
    for (var check : Check.values()) {
      var count = new AtomicLong();
      problems.put(check, count);
      Gauge.builder("mandala.ledger.audit.problems", count, AtomicLong::get)
          .description("Problems that the last audit found")
          .tag("check", word(check))
          .register(registry);
    }
    Gauge.builder("mandala.ledger.audit.last.run.timestamp.seconds", lastRun, AtomicLong::get)
        .description("When an audit was last complete; 0: not since the process started")
        .register(registry);
    Gauge.builder(
            "mandala.ledger.audit.last.success.timestamp.seconds", lastSuccess, AtomicLong::get)
        .description("When an audit last found nothing wrong; 0: not since the process started")
        .register(registry);
    failures =
        Counter.builder("mandala.ledger.audit.failures")
            .description("Audits that could not be completed")
            .register(registry);
    duration =
        Timer.builder("mandala.ledger.audit.duration")
            .description("How long a complete audit takes")
            .register(registry);
  }

  public void start() {
    var first = FIRST.compareTo(interval) < 0 ? FIRST : interval;
    tasks.every(first, interval, "audit", this::runOnce);
  }

  @Override
  public void close() {
    tasks.cancel();
    tasks.close();
  }

  /** Catches everything, so the next audit always runs. */
  void runOnce() {
    try {
      report(duration.record(audit::run));
    } catch (RuntimeException e) {
      failures.increment();
      LOG.warn("The ledger audit did not complete; retrying in {}", interval, e);
    }
  }

  private void report(AuditReport report) {
    for (var check : Check.values()) {
      problems
          .get(check)
          .set(report.findings().stream().filter(found -> found.check() == check).count());
    }
    lastRun.set(clock.instant().getEpochSecond());
    if (report.ok()) {
      lastSuccess.set(clock.instant().getEpochSecond());
      LOG.debug(
          "The ledger audit passed: {} projects, {} entries, {} receipts",
          report.projects(),
          report.entries(),
          report.receipts());
      return;
    }
    report.findings().stream()
        .limit(MAX_LINES)
        .forEach(
            found ->
                LOG.error(
                    "AUDIT: {}: {}. {}",
                    found.projectId(),
                    found.message(),
                    advice(found.check())));
    if (report.findings().size() > MAX_LINES) {
      LOG.error("AUDIT: and {} more", report.findings().size() - MAX_LINES);
    }
  }

  static String advice(Check check) {
    return switch (check) {
      case BALANCES, RUNNING_BALANCE ->
          "The table account was modified outside the ledger. Find out by whom. Then stop"
              + " billing and the operator, and set the row to the sums that the audit names";
      case ENTRIES ->
          "An entry was written outside the ledger: check who can write to the database, "
              + "and compare with a backup";
      case HOLDS ->
          "Funds are reserved without an open hold: check holds, captures and releases "
              + "with 'mandala ledger entries'";
      case RECEIPTS ->
          "A receipt was changed, or signed with another key: compare with a backup and with what"
              + " the tenant has from 'mandala ledger export'";
      case CHARGES ->
          "Charges and postings differ: stop billing (billing.replicas: 0) and compare "
              + "receipts with entries of kind DEBIT";
      case CALLS ->
          "A paid call or its totals were changed outside the ledger, or a receipt was signed with"
              + " another key: compare the tables agent_call and agent_call_day with a backup";
      case GRANTS ->
          "The table granted_balance was modified outside the ledger, and the audit has corrected"
              + " it: find out by whom, and check the project's transfers and refunds";
      case ARCHIVES ->
          "An archive or its rows were changed outside the ledger: run 'mandala ledger audit"
              + " --full', and compare with a backup";
    };
  }

  private static String word(Check check) {
    return check.name().toLowerCase(Locale.ROOT);
  }
}
