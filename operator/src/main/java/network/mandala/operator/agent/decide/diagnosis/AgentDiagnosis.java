package network.mandala.operator.agent.decide.diagnosis;

import java.time.Instant;
import java.util.Objects;
import java.util.Optional;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.workload.AgentProbes;
import network.mandala.operator.reconcile.Problem;

/** Explains why a release does not run, from its Deployments and pods. */
public final class AgentDiagnosis {

  private AgentDiagnosis() {}

  /** Empty when nothing is wrong, or nothing is known yet. */
  public static Optional<Problem> of(Observed observed, Target target, Instant now) {
    // A restart may be the remedy for what the pods before it show.
    var pods =
        observed
            .podsOfRelease(target.podsId())
            .filter(
                pod -> Objects.equals(observed.spec().restartedAt(), LiveDeployment.restartOf(pod)))
            .toList();
    return EgressDiagnosis.of(observed)
        .or(
            () ->
                PodDiagnosis.of(
                    pods,
                    target.content(),
                    observed.settings().registryHost(),
                    observed.settings().rolloutTimeout(),
                    now))
        .map(problem -> withSymptoms(problem, observed, target, now))
        .or(() -> LostNodeDiagnosis.ofRelease(observed, target))
        .or(() -> QuotaDiagnosis.ofDeployment(observed, observed.deployment()))
        .or(() -> FrontendDiagnosis.of(observed, target.content(), now))
        .or(() -> EvictionDiagnosis.of(pods, now))
        .or(() -> LateStart.overdue(pods, target.content(), now))
        .map(problem -> Redaction.of(observed).apply(problem));
  }

  private static Problem withSymptoms(
      Problem problem, Observed observed, Target target, Instant now) {
    var symptoms = observed.symptoms();
    return problem.reason() == AgentReason.UNHEALTHY
            && symptoms != null
            && symptoms.podsId().equals(target.podsId())
        ? new SymptomDiagnosis(symptoms)
            .explain(
                problem,
                new AgentProbes(
                    target.content(), observed.names().url(), observed.settings().rolloutTimeout()),
                now)
        : problem;
  }
}
