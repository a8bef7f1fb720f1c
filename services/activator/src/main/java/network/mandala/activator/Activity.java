package network.mandala.activator;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import network.mandala.runtime.PeriodicTasks;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports when each agent last had a request. The first request is reported at once, which wakes
 * the agent; later ones periodically. Thread-safe.
 */
final class Activity implements AutoCloseable {

  private static final Logger log = LoggerFactory.getLogger(Activity.class);
  private static final Duration CHECK_INTERVAL = Duration.ofMillis(500);

  /** Reports per idle timeout of the agent. */
  private static final int REPORTS_PER_IDLE_TIME = 5;

  private static final Duration MAX_BETWEEN = Duration.ofMinutes(1);
  private static final Duration AFTER_FAILURE = Duration.ofSeconds(1);

  /** Stores a report. If it throws, the report is retried. */
  interface Reports {
    void report(ScaledToZeroAgent agent, Instant lastAsked);
  }

  private final Reports reports;
  private final Clock clock;
  private final Map<ScaledToZeroAgent, Use> uses = new ConcurrentHashMap<>();
  private final ExecutorService reporters =
      Executors.newFixedThreadPool(16, Thread.ofVirtual().name("report-", 0).factory());
  private final PeriodicTasks tasks = new PeriodicTasks();

  Activity(Reports reports, Clock clock) {
    this.reports = reports;
    this.clock = clock;
    tasks.every(CHECK_INTERVAL, "activity", this::refresh);
  }

  /** One request, which lasts until it is closed. */
  final class Request implements AutoCloseable {
    private final Use use;

    private Request(Use use) {
      this.use = use;
    }

    @Override
    public void close() {
      use.end(clock.instant());
    }
  }

  Request begin(ScaledToZeroAgent agent) {
    var use =
        uses.compute(
            agent,
            (key, known) -> {
              var used = known == null ? new Use(agent) : known;
              used.begin(clock.instant());
              return used;
            });
    reportIfDue(use);
    return new Request(use);
  }

  private void refresh() {
    var now = clock.instant();
    uses.values().forEach(this::reportIfDue);
    uses.keySet()
        .forEach(agent -> uses.computeIfPresent(agent, (key, use) -> use.isOver(now) ? null : use));
  }

  private void reportIfDue(Use use) {
    var lastAsked = use.takeDue(clock.instant());
    if (lastAsked == null) {
      return;
    }
    reporters.execute(
        () -> {
          try {
            reports.report(use.agent, lastAsked);
            use.reported(lastAsked);
          } catch (RuntimeException e) {
            log.warn(
                "Cannot record activity of agent {} in {}: {}",
                use.agent.name(),
                use.agent.namespace(),
                e.toString());
            use.failed(clock.instant());
          }
        });
  }

  /** The activity of one agent. */
  private static final class Use {
    private final ScaledToZeroAgent agent;
    private int open;
    private Instant lastAsked = Instant.EPOCH;
    private Instant reported = Instant.EPOCH;
    private Instant nextReport = Instant.EPOCH;
    private boolean reporting;

    Use(ScaledToZeroAgent agent) {
      this.agent = agent;
    }

    synchronized void begin(Instant now) {
      open++;
      lastAsked = now;
    }

    synchronized void end(Instant now) {
      open--;
      lastAsked = now;
    }

    /** The time to report now; null if no report is due. */
    synchronized Instant takeDue(Instant now) {
      if (open > 0) {
        lastAsked = now;
      }
      if (reporting || now.isBefore(nextReport) || !lastAsked.isAfter(reported)) {
        return null;
      }
      reporting = true;
      return lastAsked;
    }

    synchronized void reported(Instant time) {
      reporting = false;
      reported = time;
      var between = agent.idle().dividedBy(REPORTS_PER_IDLE_TIME);
      nextReport = time.plus(between.compareTo(MAX_BETWEEN) < 0 ? between : MAX_BETWEEN);
    }

    synchronized void failed(Instant now) {
      reporting = false;
      nextReport = now.plus(AFTER_FAILURE);
    }

    synchronized boolean isOver(Instant now) {
      return open == 0 && !reporting && !lastAsked.isAfter(reported) && now.isAfter(nextReport);
    }
  }

  @Override
  public void close() {
    tasks.cancel();
    reporters.shutdownNow();
  }
}
