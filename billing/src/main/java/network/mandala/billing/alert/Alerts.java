package network.mandala.billing.alert;

import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.Map;
import javax.net.ssl.SSLContext;
import network.mandala.identity.PrivateKey;
import network.mandala.ledger.database.LedgerDatabase;
import network.mandala.ledger.project.Projects;
import network.mandala.runtime.PeriodicTasks;
import org.apache.hc.client5.http.SystemDefaultDnsResolver;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Watches the journal and delivers alerts, until it is closed. Any number of replicas may run. */
public final class Alerts implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Alerts.class);

  /** A conversation with a mail server has a dozen steps; a webhook has one. */
  private static final Duration DEADLINE = Duration.ofMinutes(1);

  private static final int ROUNDS_BETWEEN_CLEANINGS = 1000;

  private final AlertRun round;
  private final Deliveries deliveries;
  private final JdbiOutbox outbox;
  private final AlertMetrics metrics;
  private final Duration interval;
  private final WebhookSender webhooks;
  private final PeriodicTasks tasks = new PeriodicTasks();
  private long rounds;

  private Alerts(
      AlertRun round,
      Deliveries deliveries,
      JdbiOutbox outbox,
      AlertMetrics metrics,
      Duration interval,
      WebhookSender webhooks) {
    this.round = round;
    this.deliveries = deliveries;
    this.outbox = outbox;
    this.metrics = metrics;
    this.interval = interval;
    this.webhooks = webhooks;
  }

  /**
   * @param database the ledger's, migrated
   * @param key of the installation; signs webhooks
   */
  public static Alerts create(
      AlertSettings settings,
      LedgerDatabase database,
      Projects projects,
      PrivateKey key,
      MeterRegistry registry,
      InstantSource clock) {
    var tls = publicAuthorities();
    return create(settings, database, projects, key, registry, clock, tls);
  }

  static Alerts create(
      AlertSettings settings,
      LedgerDatabase database,
      Projects projects,
      PrivateKey key,
      MeterRegistry registry,
      InstantSource clock,
      SSLContext tls) {
    var metrics = new AlertMetrics(registry);
    var outbox = new JdbiOutbox(database);
    var webhooks =
        new WebhookSender(
            settings.webhooks(),
            settings.node(),
            key,
            clock,
            SystemDefaultDnsResolver.INSTANCE,
            tls);
    Map<Channel, Sender> senders = new EnumMap<>(Channel.class);
    senders.put(Channel.WEBHOOK, webhooks);
    if (settings.mail() != null) {
      senders.put(
          Channel.EMAIL, new MailSender(settings.mail(), settings.node(), tls.getSocketFactory()));
    }
    return new Alerts(
        new AlertRun(new JdbiJournalReader(database), projects, settings, clock, metrics),
        new Deliveries(outbox, senders, DEADLINE, metrics),
        outbox,
        metrics,
        settings.interval(),
        webhooks);
  }

  public void start() {
    tasks.every(Duration.ZERO, interval, "alerts", this::runRound);
  }

  @Override
  public void close() {
    tasks.cancel();
    tasks.close();
    deliveries.close();
    try {
      webhooks.close();
    } catch (IOException e) {
      LOG.debug("Closing", e);
    }
  }

  /** Catches everything, so the next round always runs. */
  private void runRound() {
    try {
      round.readJournal();
      deliveries.deliverAll();
      metrics.depth(outbox.depth());
      if (rounds++ % ROUNDS_BETWEEN_CLEANINGS == 0) {
        outbox.forget();
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (RuntimeException e) {
      metrics.roundFailed();
      LOG.warn(
          "Alerts are delayed: the ledger's database is unavailable; retrying in {}", interval, e);
    }
  }

  static SSLContext publicAuthorities() {
    try {
      return SSLContext.getDefault();
    } catch (NoSuchAlgorithmException e) {
      throw new IllegalStateException(e);
    }
  }
}
