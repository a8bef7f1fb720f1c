package network.mandala.billing.alert;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import network.mandala.prometheus.PromQuery;
import network.mandala.prometheus.PrometheusFault;
import network.mandala.prometheus.SampleRules;
import network.mandala.prometheus.Samples;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Evaluates alerting rules by instant queries, so Prometheus needs no setup. For one thread. */
final class RuleEvaluator {
  static final AlertRule PROMETHEUS_DOWN =
      new AlertRule(
          "MandalaPrometheusDown",
          "vector(1)",
          Duration.ofMinutes(5),
          "critical",
          "Prometheus does not answer, so usage is not charged and no other alert can fire. Check its pods and billing.prometheus.url.");

  /** How long an alert must be gone to be resolved, so that one that flaps is told once. */
  static final Duration QUIET = Duration.ofMinutes(5);

  private static final Logger log = LoggerFactory.getLogger(RuleEvaluator.class);
  private static final int MAX_PER_RULE = 100;
  private static final SampleRules ANY_SAMPLE =
      new SampleRules(0, Long.MAX_VALUE, Double.MAX_VALUE, 100_000, true);

  private final List<AlertRule> rules;
  private final Samples prometheus;

  /** The alerts whose expression holds, and when each last did. */
  private final Map<AlertKey, Active> active = new HashMap<>();

  private final Map<AlertKey, Instant> lastSeen = new HashMap<>();

  /** By rule: since when every evaluation has succeeded. */
  private final Map<String, Instant> knownSince = new HashMap<>();

  /** An alert whose expression holds. */
  record Active(AlertRule rule, String summary, Instant since) {}

  RuleEvaluator(List<AlertRule> rules, Samples prometheus) {
    this.rules = rules;
    this.prometheus = prometheus;
  }

  /** Returns the alerts that fire. */
  Map<AlertKey, Active> evaluate(Instant now) {
    boolean answers = ask(PROMETHEUS_DOWN, now).isPresent();
    update(
        PROMETHEUS_DOWN,
        answers
            ? Map.of()
            : Map.of(AlertKey.of(PROMETHEUS_DOWN.name(), Map.of()), PROMETHEUS_DOWN.summary()),
        now);
    for (var rule : rules) {
      var found = answers ? ask(rule, now) : Optional.<Map<AlertKey, String>>empty();
      found.ifPresentOrElse(
          summaries -> update(rule, summaries, now), () -> knownSince.remove(rule.name()));
    }
    lastSeen.values().removeIf(seen -> !now.isBefore(seen.plus(QUIET)));
    var firing = new HashMap<>(active);
    firing
        .values()
        .removeIf(
            alert ->
                !knownSince.containsKey(alert.rule().name())
                    || now.isBefore(alert.since().plus(alert.rule().delay())));
    return firing;
  }

  /** Whether the alert is known to be gone. Without an answer it is not. */
  boolean isResolved(AlertKey key, Instant now) {
    var since = knownSince.get(key.rule());
    boolean removed =
        since == null && rules.stream().noneMatch(rule -> rule.name().equals(key.rule()));
    return removed
        || (since != null && !now.isBefore(since.plus(QUIET)) && !lastSeen.containsKey(key));
  }

  private void update(AlertRule rule, Map<AlertKey, String> summaries, Instant now) {
    knownSince.putIfAbsent(rule.name(), now);
    active.keySet().removeIf(key -> key.rule().equals(rule.name()) && !summaries.containsKey(key));
    summaries.forEach(
        (key, summary) -> {
          active.putIfAbsent(key, new Active(rule, summary, now));
          lastSeen.put(key, now);
        });
  }

  private Optional<Map<AlertKey, String>> ask(AlertRule rule, Instant now) {
    var summaries = new HashMap<AlertKey, String>();
    try {
      prometheus.ask(
          new PromQuery(rule.expr(), now, ANY_SAMPLE),
          series -> {
            var key = AlertKey.of(rule.name(), series.labels());
            if (summaries.size() < MAX_PER_RULE || active.containsKey(key)) {
              summaries.put(key, rule.summaryFor(series.labels()));
            }
          });
      return Optional.of(summaries);
    } catch (PrometheusFault e) {
      log.warn("Cannot evaluate the rule {}: {}", rule.name(), e.getMessage());
      return Optional.empty();
    }
  }
}
