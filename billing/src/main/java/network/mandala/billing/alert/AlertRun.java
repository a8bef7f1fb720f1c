package network.mandala.billing.alert;

import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import network.mandala.accounting.money.Satoshis;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.ledger.project.Projects;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Scans the journal and adds an outbox row for each threshold crossing and contact.
 *
 * <p>The outbox keeps a slow mail server from holding up billing. Cursors are per project, because
 * only there do entries become visible in order.
 */
final class AlertRun {

  private static final Logger LOG = LoggerFactory.getLogger(AlertRun.class);
  private static final int PROJECTS_AT_ONCE = 200;

  /** So that a journal that grows faster than it is read does not hold up the deliveries. */
  private static final int MAX_BATCHES = 1000;

  private final JdbiJournalReader journal;
  private final Projects projects;
  private final AlertSettings settings;
  private final InstantSource clock;
  private final AlertMetrics metrics;

  AlertRun(
      JdbiJournalReader journal,
      Projects projects,
      AlertSettings settings,
      InstantSource clock,
      AlertMetrics metrics) {
    this.journal = journal;
    this.projects = projects;
    this.settings = settings;
    this.clock = clock;
    this.metrics = metrics;
  }

  /** Returns when the journal has been read, or enough of it. */
  void readJournal() {
    List<String> before = List.of();
    for (int batch = 0; batch < MAX_BATCHES; batch++) {
      var changed = journal.changed(PROJECTS_AT_ONCE);
      // The same again: another replica has them.
      if (changed.isEmpty() || changed.equals(before)) {
        return;
      }
      var known = new HashMap<String, Payable>();
      changed.forEach(
          id ->
              projects
                  .byId(id)
                  .ifPresent(
                      project ->
                          known.put(
                              id,
                              new Payable(project, journal.findDepositAddress(id).orElse(null)))));
      var read = journal.read(changed, (id, unread) -> decide(known, id, unread));
      read.alerts().forEach(this::tell);
      before = read.hasMore() ? List.of() : changed;
    }
  }

  private record Payable(LedgerProject project, String depositAddress) {}

  private List<Alert> decide(
      Map<String, Payable> known, String projectId, JdbiJournalReader.UnreadChanges unread) {
    var payable = known.get(projectId);
    if (payable == null) {
      return List.of();
    }
    var project = payable.project();
    var oldest = clock.instant().minus(settings.oldest());
    return ThresholdCrossing.among(unread.before(), unread.movements(), project.alertsAt()).stream()
        .filter(crossing -> !crossing.at().isBefore(oldest))
        .map(
            crossing ->
                new Alert(
                    crossing.entryId(), notice(payable, crossing), Contacts.of(project, settings)))
        .toList();
  }

  private void tell(Alert alert) {
    var notice = alert.notice();
    metrics.crossing(notice.urgency());
    LOG.info(
        "Balance alert at threshold {}. Balance: {}. Project: {}, contacts: {}",
        notice.thresholds().getLast(),
        notice.balance(),
        notice.project(),
        alert.contacts().targets().size());
    for (var why : alert.contacts().dropped()) {
      metrics.dropped();
      LOG.warn("Dropped a contact of project {}: {}", notice.project(), why);
    }
  }

  private static Notice notice(Payable payable, ThresholdCrossing crossing) {
    var project = payable.project();
    return new Notice(
        project.projectId(),
        project.displayName().isBlank() ? project.name() : project.displayName(),
        project.name(),
        project.network().name().toLowerCase(Locale.ROOT),
        crossing.direction(),
        crossing.balance().value(),
        crossing.thresholds().stream().map(Satoshis::value).toList(),
        Severity.of(crossing.balance()),
        crossing.at(),
        payable.depositAddress());
  }
}
