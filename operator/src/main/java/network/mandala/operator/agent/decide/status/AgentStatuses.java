package network.mandala.operator.agent.decide.status;

import io.fabric8.kubernetes.api.model.ContainerStatus;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import network.mandala.agent.application.ImportRecord;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.DatabaseStatus;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.agent.Release;
import network.mandala.operator.agent.decide.build.BuildStatuses;
import network.mandala.operator.agent.decide.data.OverfullVolumes;
import network.mandala.operator.agent.decide.database.AgentDatabases;
import network.mandala.operator.agent.decide.domain.AgentCertificates;
import network.mandala.operator.agent.decide.domain.FrontendHosts;
import network.mandala.operator.agent.decide.git.ReplacedAgent;
import network.mandala.operator.agent.decide.observed.DomainDecision;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.plan.AgentEarnings;
import network.mandala.operator.agent.decide.plan.AgentPlan;
import network.mandala.operator.agent.decide.plan.ApplicationGate;
import network.mandala.operator.agent.decide.plan.CostEstimate;
import network.mandala.operator.agent.decide.plan.PlannedCommands;
import network.mandala.operator.agent.decide.release.AgentRevision;
import network.mandala.operator.agent.decide.release.DesiredRelease;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.agent.decide.release.WaitingTags;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Labels;
import network.mandala.operator.reconcile.Problem;

/** The status of an agent: a pure function of the observation and the plan. */
public final class AgentStatuses {

  private AgentStatuses() {}

  /**
   * @param fault the cluster's rejection in this reconciliation, or null
   */
  public static AgentStatus of(Observed observed, AgentPlan plan, Problem fault, Instant now) {
    var backups = new BackupStatuses(observed, now).all();
    var decided = new ArrayList<>(AgentConditions.of(observed, plan, fault, now));
    decided.removeIf(condition -> AgentCondition.BACKUP_OVERDUE.word().equals(condition.getType()));
    BackupStatuses.condition(backups).ifPresent(decided::add);
    var crashes = new Crashes(observed, now);
    decided.removeIf(condition -> AgentCondition.CRASHING.word().equals(condition.getType()));
    crashes.condition().ifPresent(decided::add);
    decided.removeIf(condition -> AgentCondition.RUNS_FAILING.word().equals(condition.getType()));
    FailingRuns.condition(observed, plan, now).ifPresent(decided::add);
    var conditions = new AgentStall(observed, plan, crashes.all()).merge(decided, now);
    var before = observed.status();
    var pods = observed.deployment() == null ? null : observed.deployment().getStatus();
    var target = plan.target();
    var release = target == null ? before.release() : serving(plan, target);
    boolean hasNoReleases =
        plan instanceof AgentPlan.Await && ImportRecord.isLoading(observed.agent());
    return new AgentStatus(
        observed.agent().getMetadata().getGeneration(),
        plan instanceof AgentPlan.Leave ? before.url() : url(observed, target),
        plan instanceof AgentPlan.Leave ? before.frontendUrl() : frontendUrl(observed, target),
        target == null ? before.image() : image(observed, target),
        target == null ? before.source() : emptyToNull(target.source()),
        plan instanceof AgentPlan.Leave
            ? before.build()
            : BuildStatuses.of(observed.builds(), plan.build(), now),
        hasNoReleases ? null : release,
        hasNoReleases ? List.of() : releases(observed, plan),
        pods == null ? 0 : LiveDeployment.orZero(pods.getReplicas()),
        pods == null ? 0 : LiveDeployment.readyPods(observed.deployment()),
        selector(observed),
        CostEstimate.of(observed),
        databases(observed, plan),
        plan instanceof AgentPlan.Leave ? before.domains() : domains(observed, plan, now),
        ScheduledRuns.status(observed, plan, target, now),
        conditions,
        ReplacedAgent.status(observed.agent()),
        AgentEarnings.of(observed, now),
        WaitingTags.of(observed).filter(_ -> !isDesiredListed(observed)).orElse(null),
        PlannedCommands.after(observed, plan),
        ServedVersions.after(observed, plan, now),
        ServedVersions.starting(observed, plan, now),
        ApplicationGate.arrivedVersion(observed),
        ServedVersions.stoppedVersion(observed, plan),
        plan instanceof AgentPlan.Leave
            ? before.alternateUrl()
            : observed.names().alternateOf(url(observed, target)),
        plan instanceof AgentPlan.Leave
            ? before.alternateFrontendUrl()
            : observed.names().alternateOf(frontendUrl(observed, target)),
        backups,
        crashes.all(),
        target == null ? before.releaseLabel() : releaseLabel(observed, target, release),
        OverfullVolumes.neededSize(observed).orElse(null));
  }

  /** A listed release has the digests of its tags. */
  private static boolean isDesiredListed(Observed observed) {
    return observed.project() instanceof ProjectGate.Open
        && DesiredRelease.of(observed) instanceof DesiredRelease.Runnable(var target)
        && Releases.find(observed.status().releases(), target.id()).isPresent();
  }

  /** Null when it has no port. */
  private static String url(Observed observed, Target target) {
    boolean answers = target == null ? observed.wantsPort() : target.content().hasPort();
    return answers && observed.isPublic() ? observed.names().url() : null;
  }

  /** Null when there is no frontend. */
  private static String frontendUrl(Observed observed, Target target) {
    boolean has =
        target == null ? observed.spec().frontend() != null : target.content().hasFrontend();
    return has ? FrontendHosts.url(observed.traffic()) : null;
  }

  private static List<Release> releases(Observed observed, AgentPlan plan) {
    return plan instanceof AgentPlan.Run run
        ? run.releases()
        : Releases.numbered(observed.status().releases());
  }

  private static List<DatabaseStatus> databases(Observed observed, AgentPlan plan) {
    return plan instanceof AgentPlan.Leave
        ? observed.status().databases()
        : AgentDatabases.statuses(observed.databases(), plan.databases(observed));
  }

  /** The active release, or the target if none is active yet. */
  private static String serving(AgentPlan plan, Target target) {
    return plan instanceof AgentPlan.Run run
        ? Releases.active(run.releases()).map(Release::id).orElse(target.id())
        : target.id();
  }

  /** Null if the pods of that release have its ID as their label. */
  private static String releaseLabel(Observed observed, Target target, String release) {
    return Stream.concat(Stream.of(target), observed.revisions().stream().map(AgentRevision::read))
        .filter(recorded -> recorded.id().equals(release))
        .findFirst()
        .map(Target::podsId)
        .filter(label -> !label.equals(release))
        .orElse(null);
  }

  /** With the digest that a node has pulled, where the release names a tag only. */
  private static String image(Observed observed, Target target) {
    var given = target.content().image();
    if (given.contains("@")) {
      return given;
    }
    return observed
        .podsOfRelease(target.podsId())
        .filter(pod -> pod.getStatus() != null)
        .flatMap(pod -> pod.getStatus().getContainerStatuses().stream())
        .map(ContainerStatus::getImageID)
        .filter(id -> id != null && id.contains("@sha256:"))
        .map(id -> id.substring(id.indexOf("://") < 0 ? 0 : id.indexOf("://") + 3))
        .findFirst()
        .orElseGet(() -> known(observed, target, given));
  }

  /** The image recorded when the release last had pods. */
  private static String known(Observed observed, Target target, String given) {
    var before = observed.status();
    return target.id().equals(before.release()) && before.image() != null ? before.image() : given;
  }

  private static String selector(Observed observed) {
    return observed.names().selector(Labels.COMPONENT_AGENT).entrySet().stream()
        .map((Map.Entry<String, String> label) -> label.getKey() + "=" + label.getValue())
        .collect(Collectors.joining(","));
  }

  private static String emptyToNull(String text) {
    return text.isEmpty() ? null : text;
  }

  private static List<DomainStatus> domains(Observed observed, AgentPlan plan, Instant now) {
    boolean isPaused =
        observed.settings().acme()
            && plan instanceof AgentPlan.Suspend
            && !plan.ordersCertificates(observed);
    return observed.domains().stream()
        .map(DomainDecision::status)
        .map(status -> isPaused ? AgentCertificates.unordered(status, now) : status)
        .toList();
  }
}
