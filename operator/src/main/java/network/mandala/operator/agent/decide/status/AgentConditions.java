package network.mandala.operator.agent.decide.status;

import static network.mandala.operator.reconcile.Conditions.met;
import static network.mandala.operator.reconcile.Conditions.unmet;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.build.BuildStatuses;
import network.mandala.operator.agent.decide.build.BuildStep;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.domain.FrontendHosts;
import network.mandala.operator.agent.decide.git.FetchHold;
import network.mandala.operator.agent.decide.git.GitFetch;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.AgentReplicas;
import network.mandala.operator.agent.decide.plan.EgressPlan;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.traffic.AgentRoutes;
import network.mandala.operator.agent.decide.traffic.DomainConditions;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Problem;
import network.mandala.webhook.rule.QuotaDemand;

/** The conditions of an agent, and how Ready sums them up. */
final class AgentConditions {

  /** Reasons for which an agent is ready although no pod may run. */
  private static final Set<String> WITHOUT_PODS =
      Set.of(
          AgentReason.SLEEPING.word(),
          AgentReason.SCHEDULED.word(),
          AgentReason.COMPLETED.word(),
          AgentReason.RUN_FAILED.word(),
          AgentReason.RUN_TIMED_OUT.word(),
          AgentReason.RUN_NOT_STARTED.word(),
          AgentReason.RUNS_SKIPPED.word());

  private final Observed observed;
  private final Instant now;

  private AgentConditions(Observed observed, Instant now) {
    this.observed = observed;
    this.now = now;
  }

  /**
   * Ready first, then the steps in their order.
   *
   * @param fault the cluster's rejection in this reconciliation, or null
   */
  static List<Condition> of(Observed observed, AgentPlan plan, Problem fault, Instant now) {
    var conditions = new AgentConditions(observed, now);
    return switch (plan) {
      case AgentPlan.Leave leave when FetchHold.applies(observed.git()) ->
          conditions.left(
              fault == null ? leave.why() : fault, AgentCondition.READY, AgentCondition.FETCHED);
      case AgentPlan.Leave leave -> conditions.left(leave.why(), AgentCondition.READY);
      case AgentPlan.Await await ->
          conditions.withReady(
              fault,
              null,
              BuildStatuses.condition(observed.builds(), await.build()),
              AgentDatabases.condition(observed.databases(), plan.databases(observed)),
              notRolledOut(plan),
              observed.wantsPort() ? Conditions.pending(AgentCondition.ROUTED) : null,
              DomainConditions.verified(observed.traffic()),
              observed.wantsPort() ? DomainConditions.certified(observed.traffic(), now) : null,
              conditions.awaitedFrontend());
      case AgentPlan.Run run ->
          conditions.withReady(
              fault,
              run,
              BuildStatuses.condition(observed.builds(), run.build()),
              AgentDatabases.condition(observed.databases(), plan.databases(observed)),
              run.pause() == null
                      && targetsDesiredRelease(run)
                      && !VolumeNotes.isRestoring(observed)
                  ? RolloutCondition.of(observed, run, now)
                  : notRolledOut(plan),
              observed.isPublic() && run.target().content().hasPort()
                  ? DomainConditions.routed(observed.traffic())
                  : null,
              DomainConditions.verified(observed.traffic()),
              observed.isPublic() && run.target().content().hasPort()
                  ? DomainConditions.certified(observed.traffic(), now)
                  : null,
              FrontendCondition.of(observed, run.target().content(), now));
      case AgentPlan.Suspend suspend -> conditions.suspended(suspend);
    };
  }

  private static Condition notRolledOut(AgentPlan plan) {
    return plan.releasing()
        .findFirst()
        .map(releasing -> unmet(AgentCondition.ROLLED_OUT, releasing.why()))
        .orElseGet(() -> Conditions.pending(AgentCondition.ROLLED_OUT));
  }

  /** RolledOut describes the desired release, not one that serves during its build. */
  private static boolean targetsDesiredRelease(AgentPlan.Run run) {
    return run.build() instanceof BuildStep.None
        || (run.build() instanceof BuildStep.Done done
            && (run.held() != null || done.target().id().equals(run.target().id())));
  }

  /** Only these change; the other conditions were not evaluated. */
  private List<Condition> left(Problem why, AgentCondition... types) {
    var words = Stream.of(types).map(AgentCondition::word).toList();
    var before =
        observed.status().conditions().stream()
            .filter(condition -> !words.contains(condition.getType()));
    return Stream.concat(Stream.of(types).map(type -> unmet(type, why)), before).toList();
  }

  private List<Condition> suspended(AgentPlan.Suspend suspend) {
    return Stream.concat(
            Stream.of(
                    AgentCondition.READY,
                    AgentCondition.DATABASES_READY,
                    AgentCondition.ROLLED_OUT,
                    AgentCondition.ROUTED,
                    AgentCondition.FRONTEND_READY)
                .filter(
                    type ->
                        type != AgentCondition.FRONTEND_READY || observed.spec().frontend() != null)
                .filter(type -> type != AgentCondition.ROUTED || observed.wantsPort())
                .filter(
                    type ->
                        type != AgentCondition.DATABASES_READY
                            || !suspend.databases(observed).isEmpty())
                .map(type -> unmet(type, suspend.why())),
            Stream.of(
                    DomainConditions.verified(observed.traffic()),
                    suspend.ordersCertificates(observed)
                        ? DomainConditions.certifiedWhileStopped(observed.traffic(), now)
                        : null)
                .filter(Objects::nonNull))
        .toList();
  }

  /**
   * @param all those that do not concern this agent are null
   */
  private List<Condition> withReady(Problem fault, AgentPlan.Run run, Condition... all) {
    var steps =
        Stream.concat(GitFetch.condition(observed.git(), now).stream(), Stream.of(all))
            .filter(Objects::nonNull)
            .toList();
    return Stream.concat(Stream.of(ready(fault, run, steps)), steps.stream())
        .map(this::explainQuota)
        .toList();
  }

  private Condition explainQuota(Condition condition) {
    return AgentReason.QUOTA_EXCEEDED.word().equals(condition.getReason())
            && observed.project() instanceof ProjectGate.Open project
        ? condition
            .edit()
            .withMessage(
                QuotaDemand.of(observed.spec()).explain(project.quota(), condition.getMessage()))
            .build()
        : condition;
  }

  /** Null when the agent has no frontend. */
  private Condition awaitedFrontend() {
    return observed.spec().frontend() == null
        ? null
        : Conditions.pending(AgentCondition.FRONTEND_READY);
  }

  /**
   * Reports the first False condition, or else the first Unknown one. An agent that serves the
   * desired release is ready even with unready pods or unverified domains.
   *
   * @param run null when nothing runs
   */
  private Condition ready(Problem fault, AgentPlan.Run run, List<Condition> steps) {
    var stillServing = run == null ? "" : stillServing(run);
    if (fault != null) {
      return unmet(
          AgentCondition.READY, new Problem(fault.reason(), joined(fault.message(), stillServing)));
    }
    boolean serving =
        run != null
            && run.releasing().findAny().isEmpty()
            && RolloutCondition.isServing(observed, run);
    var fewer =
        steps.stream()
            .filter(step -> isRolledOut(step) || DomainConditions.isAboutDomains(step))
            .filter(step -> !AgentCondition.CERTIFIED.word().equals(step.getType()))
            .filter(step -> !Conditions.TRUE.equals(step.getStatus()))
            .map(step -> " " + step.getMessage())
            .collect(Collectors.joining());
    return steps.stream()
        .filter(step -> !Conditions.TRUE.equals(step.getStatus()))

        // An outage of the Git server stops nothing that runs.
        .filter(step -> run == null || !AgentCondition.FETCHED.word().equals(step.getType()))
        .filter(step -> !DomainConditions.isAboutDomains(step) && !(serving && isRolledOut(step)))
        .min(Comparator.comparing(step -> !Conditions.FALSE.equals(step.getStatus())))
        .map(
            step ->
                Conditions.of(
                    AgentCondition.READY.word(),
                    step.getStatus(),
                    step.getReason(),
                    joined(step.getMessage(), stillServing)))
        .or(
            () ->
                Optional.ofNullable(run)
                    .flatMap(_ -> EgressPlan.pending(observed, run, now))
                    .map(why -> unmet(AgentCondition.READY, why)))
        .orElseGet(
            () ->
                steps.stream()
                    .filter(step -> WITHOUT_PODS.contains(step.getReason()))
                    .findFirst()
                    .map(
                        step ->
                            Conditions.of(
                                AgentCondition.READY.word(),
                                Conditions.TRUE,
                                step.getReason(),
                                step.getMessage() + VolumeNotes.of(observed)))
                    .orElseGet(
                        () ->
                            met(
                                AgentCondition.READY,
                                AgentReason.RUNNING,
                                summary(run)
                                    + fewer
                                    + whyNoSleep()
                                    + withoutAffinity()
                                    + VolumeNotes.of(observed))));
  }

  private String summary(AgentPlan.Run run) {
    return run != null && !run.target().content().hasPort()
        ? "Running; it has no port."
        : observed.isPublic()
            ? "Answers at " + observed.names().url() + frontend(run)
            : "Private: the project reaches it at http://" + observed.name();
  }

  private String withoutAffinity() {
    return AgentRoutes.hasAffinity(observed.spec()) && observed.activatorAddress().isEmpty()
        ? " Requests go to any pod: this installation has no activator, which session affinity needs."
        : "";
  }

  private String whyNoSleep() {
    if (AgentReplicas.wantsSleep(observed) && AgentReplicas.polls(observed.spec())) {
      return " It does not sleep: an agent of its type polls for messages, and would miss them.";
    }
    if (AgentReplicas.wantsSleep(observed) && observed.isFork() && !observed.isPublic()) {
      return " It does not sleep: the pods of a fork cannot wake a private agent.";
    }
    return AgentReplicas.wantsSleep(observed) && !AgentReplicas.maySleep(observed.traffic())
        ? " It does not sleep: this installation has no activator to wake it."
        : "";
  }

  private String frontend(AgentPlan.Run run) {
    return run != null && run.target().content().hasFrontend()
        ? ", its frontend at " + FrontendHosts.url(observed.traffic())
        : "";
  }

  private static boolean isRolledOut(Condition step) {
    return AgentCondition.ROLLED_OUT.word().equals(step.getType());
  }

  /** Names the release that serves instead of the desired one. */
  private String stillServing(AgentPlan.Run run) {
    if (run.pause() != null || !LiveDeployment.isAvailable(observed.deployment())) {
      return "";
    }
    return Optional.of(run.releases())
        .flatMap(Releases::active)
        .map(release -> release.id())
        .filter(
            id ->
                !id.equals(run.target().id())
                    || run.held() != null
                    || !(run.build() instanceof BuildStep.None
                        || run.build() instanceof BuildStep.Done))
        .map(id -> "Release " + id + " is still serving.")
        .orElse("");
  }

  /** A message of several lines ends with the program's log, which our sentence must not join. */
  private static String joined(String message, String sentence) {
    return sentence.isEmpty()
        ? message
        : message + (message.contains("\n") ? "\n" : " ") + sentence;
  }
}
