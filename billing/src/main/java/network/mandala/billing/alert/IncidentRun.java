package network.mandala.billing.alert;

import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicBoolean;
import network.mandala.billing.alert.IncidentRule.Finding;
import network.mandala.crds.agent.NoticeKind;
import network.mandala.crds.project.Namespaces;
import network.mandala.ledger.Ledger;
import network.mandala.ledger.notice.Incident;
import network.mandala.ledger.notice.JdbiIncidents;
import network.mandala.ledger.project.LedgerProject;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.SampleRules;
import network.mandala.prometheus.Samples;

/**
 * Compares the problems that the operator reports with the stored incidents, and adds a notice to
 * the outbox in the transaction that opens or closes one. Any number of replicas may run.
 *
 * @param operator the matchers of the operator's series; may be empty
 */
public record IncidentRun(
    Samples prometheus, String operator, Ledger ledger, AlertSettings settings, InstantSource clock)
    implements Runnable {

  /** One query, so that both parts come from the same scrape. The second has no labels. */
  private static final String QUERY =
      """
      max by (problem_namespace, problem_agent, problem_kind, problem_reason) \
      (mandala_agent_problem{%1$s}) or max(mandala_agent_problems_complete{%1$s})""";

  private static final SampleRules ANY_SAMPLE =
      new SampleRules(0, Long.MAX_VALUE, Double.MAX_VALUE, 100_000, true);

  @Override
  public void run() {
    var now = clock.instant().truncatedTo(ChronoUnit.SECONDS);
    loadFindings(now).ifPresent(findings -> compare(findings, now));
  }

  /** By project. Empty while no operator reports, because its silence is no recovery. */
  private Optional<Map<String, List<Finding>>> loadFindings(Instant now) {
    var findings = new HashMap<String, List<Finding>>();
    var complete = new AtomicBoolean();
    prometheus.ask(
        new PromQuery(QUERY.formatted(operator), now, ANY_SAMPLE),
        series -> {
          var finding =
              new Finding(
                  series.label("problem_agent"),
                  series.label("problem_kind"),
                  series.label("problem_reason"));
          if (finding.kind().isEmpty()) {
            complete.set(true);
          } else if (NoticeKind.find(finding.kind()).isPresent()) {
            Namespaces.projectOf(series.label("problem_namespace"))
                .ifPresent(
                    project ->
                        findings.computeIfAbsent(project, _ -> new ArrayList<>()).add(finding));
          }
        });
    return complete.get() ? Optional.of(findings) : Optional.empty();
  }

  private void compare(Map<String, List<Finding>> findings, Instant now) {
    var recent = new JdbiIncidents(ledger.database()).recent(now.minus(IncidentRule.MEMORY));
    var names = new TreeSet<>(findings.keySet());
    names.addAll(recent.keySet());
    for (var name : names) {
      var found = findings.getOrDefault(name, List.of());
      if (!IncidentRule.changes(recent.getOrDefault(name, List.of()), found, now).isEmpty()) {
        ledger.projects().byName(name).ifPresent(project -> store(project, found, now));
      }
    }
  }

  /** Decides again under the lock, because another replica may have been faster. */
  private void store(LedgerProject project, List<Finding> findings, Instant now) {
    var projectId = project.projectId();
    var contacts = Contacts.of(project, settings);
    ledger
        .database()
        .inTransaction(
            tx -> {
              if (!JdbiOutbox.lockOpenProject(tx, projectId)) {
                return null;
              }
              var recent = JdbiIncidents.recent(tx, projectId, now.minus(IncidentRule.MEMORY));
              for (var incident : IncidentRule.changes(recent, findings, now)) {
                long id = JdbiIncidents.store(tx, projectId, incident);
                if (IncidentRule.causesNotice(recent, incident)) {
                  // The outbox takes one alert for each journal entry, whose IDs are positive.
                  // It finds the problem of a recovery by this numbering.
                  long key = -2 * id - (incident.isOpen() ? 0 : 1);
                  notice(project, incident, now)
                      .ifPresent(notice -> JdbiOutbox.add(tx, new Alert(key, notice, contacts)));
                }
              }
              return null;
            });
  }

  /** Empty for an incident that a later release has opened. */
  private Optional<Notice> notice(LedgerProject project, Incident incident, Instant now) {
    return NoticeKind.find(incident.kind())
        .map(kind -> AgentNotice.of(kind, incident, project.name(), settings.consoleUrl()))
        .map(about -> Notice.about(project, about, now));
  }
}
