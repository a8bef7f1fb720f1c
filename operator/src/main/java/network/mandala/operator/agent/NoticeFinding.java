package network.mandala.operator.agent;

import io.fabric8.kubernetes.api.model.Condition;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentStatus;
import network.mandala.crds.agent.BackupOwner;
import network.mandala.crds.agent.BackupState;
import network.mandala.crds.agent.DomainStatus;
import network.mandala.crds.agent.NoticeKind;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.metadata.LabelKeys;
import network.mandala.operator.reconcile.Conditions;
import network.mandala.operator.reconcile.Labels;

/**
 * What an Agent's status says about one kind of problem. An agent that is known not to have the
 * problem has no finding of that kind.
 *
 * @param reason the word of an {@link AgentReason}; empty while the status cannot say, so that no
 *     notice begins or ends
 */
record NoticeFinding(NoticeKind kind, String reason) {
  private static final String UNDECIDED = "";

  /** One failed poll, or a DNS record that is still spreading, is not worth a notice. */
  private static final Duration PATIENCE = Duration.ofMinutes(10);

  private static final Duration RENEWAL_PATIENCE = Duration.ofDays(1);

  private static final Set<String> STOPPED =
      Set.of(
          AgentReason.SUSPENDED.word(),
          AgentReason.PROJECT_SUSPENDED.word(),
          AgentReason.PROJECT_BLOCKED.word());
  private static final Set<String> CRASHES =
      Set.of(AgentReason.CRASH_LOOPING.word(), AgentReason.OUT_OF_MEMORY.word());
  private static final Set<String> NOT_ISSUED =
      Set.of(AgentReason.CERTIFICATE_REFUSED.word(), AgentReason.AUTHORITY_UNAVAILABLE.word());

  /** Previews have none, because a pull request is expected to fail, and may be a stranger's. */
  static List<NoticeFinding> of(Agent agent, Instant now) {
    if (agent.getStatus() == null
        || agent.isMarkedForDeletion()
        || !Labels.label(agent, LabelKeys.PREVIEW).isEmpty()) {
      return List.of();
    }
    return Stream.of(NoticeKind.values())
        .flatMap(
            kind ->
                reason(kind, agent, now).map(reason -> new NoticeFinding(kind, reason)).stream())
        .toList();
  }

  private static Optional<String> reason(NoticeKind kind, Agent agent, Instant now) {
    var status = agent.getStatus();
    return switch (kind) {
      case CRASH ->
          find(status, AgentCondition.CRASHING)
              .map(Condition::getReason)
              .map(it -> CRASHES.contains(it) && !onlyCommitCrashes(agent, now) ? it : UNDECIDED);
      case DEPLOYMENT -> deployment(agent, now);
      case RUN -> find(status, AgentCondition.RUNS_FAILING).map(Condition::getReason);
      case BACKUP ->
          overdue(status, BackupOwner.TENANT, AgentReason.SCHEDULED_BACKUP_MISSING)
              .or(() -> undecidedIf(isStopped(status) && !status.databases().isEmpty()));
      case PROVIDER_BACKUP ->
          overdue(status, BackupOwner.PROVIDER, AgentReason.PROVIDER_BACKUP_MISSING);
      case CERTIFICATE -> certificate(status, now);
    };
  }

  /** Such a commit is a failed deployment, and its rollback would look like a recovery. */
  private static boolean onlyCommitCrashes(Agent agent, Instant now) {
    var status = agent.getStatus();
    return deployment(agent, now).isPresent()
        && olderActive(status)
            .filter(it -> !it.id().equals(status.release()) || status.servingCrashes().isEmpty())
            .isPresent();
  }

  private static Optional<Release> olderActive(AgentStatus status) {
    return status.releases().stream()
        .skip(1)
        .filter(it -> it.state() == ReleaseState.ACTIVE)
        .findFirst();
  }

  private static boolean isNewest(AgentStatus status, ReleaseState state) {
    return !status.releases().isEmpty() && status.releases().getFirst().state() == state;
  }

  private static Optional<String> deployment(Agent agent, Instant now) {
    if (agent.getSpec().source().git() == null && Labels.label(agent, LabelKeys.PARENT).isEmpty()) {
      return Optional.empty();
    }
    var status = agent.getStatus();
    if (isStopped(status)
        || !Objects.equals(status.observedGeneration(), agent.getMetadata().getGeneration())) {
      return Optional.of(UNDECIDED);
    }
    var unmet =
        Stream.of(AgentCondition.FETCHED, AgentCondition.BUILT, AgentCondition.ROLLED_OUT)
            .flatMap(type -> find(status, type).stream())
            .filter(step -> !Conditions.TRUE.equals(step.getStatus()))
            .toList();
    return unmet.stream()
        .filter(step -> failsDeployment(step, status, now))
        .map(Condition::getReason)
        .findFirst()
        .or(() -> undecidedIf(!unmet.isEmpty()));
  }

  /** Other crashes have their own notice, and a release that is active has been deployed. */
  private static boolean failsDeployment(Condition step, AgentStatus status, Instant now) {
    if (AgentReason.UNHEALTHY.word().equals(step.getReason())) {
      return isNewest(status, ReleaseState.FAILED);
    }
    if (CRASHES.contains(step.getReason())) {
      return isNewest(status, ReleaseState.FAILED) && olderActive(status).isPresent();
    }
    if (!AgentReason.needsTenant(step.getReason())) {
      return false;
    }
    if (AgentCondition.FETCHED.word().equals(step.getType())) {
      return isOlder(step.getLastTransitionTime(), PATIENCE, now);
    }
    return AgentCondition.BUILT.word().equals(step.getType())
        || AgentReason.RELEASE_COMMAND_FAILED.word().equals(step.getReason())
        || !isNewest(status, ReleaseState.ACTIVE);
  }

  private static Optional<String> overdue(
      AgentStatus status, BackupOwner owner, AgentReason reason) {
    return status.backups().stream()
        .filter(backup -> backup.owner() == owner && backup.state() == BackupState.OVERDUE)
        .findFirst()
        .map(_ -> reason.word());
  }

  /** Certified stays True while a renewal fails, because the old certificate still works. */
  private static Optional<String> certificate(AgentStatus status, Instant now) {
    var certified = find(status, AgentCondition.CERTIFIED);
    // A stopped agent with a shared domain still gets certificates.
    if (isStopped(status)
        && (certified.isEmpty()
            || status.domains().stream().noneMatch(DomainStatus::sharesChallenges))) {
      return undecidedIf(!status.domains().isEmpty());
    }
    var refused =
        certified
            .filter(it -> NOT_ISSUED.contains(it.getReason()))
            .filter(it -> isOlder(it.getLastTransitionTime(), PATIENCE, now))
            .map(Condition::getReason);
    var late =
        status.domains().stream()
            .map(DomainStatus::certificate)
            .filter(it -> it != null && isOlder(it.renewsAt(), RENEWAL_PATIENCE, now))
            .toList();
    if (refused.isEmpty() && late.stream().anyMatch(it -> it.message() != null)) {
      return Optional.of(AgentReason.CERTIFICATE_NOT_RENEWED.word());
    }
    boolean awaited =
        !status.domains().isEmpty()
            && certified.filter(it -> !Conditions.TRUE.equals(it.getStatus())).isPresent();
    return refused.or(() -> undecidedIf(awaited || !late.isEmpty()));
  }

  private static boolean isStopped(AgentStatus status) {
    return find(status, AgentCondition.READY)
        .filter(ready -> STOPPED.contains(ready.getReason()))
        .isPresent();
  }

  private static boolean isOlder(String time, Duration age, Instant now) {
    return time != null && Instant.parse(time).plus(age).isBefore(now);
  }

  private static Optional<String> undecidedIf(boolean undecided) {
    return undecided ? Optional.of(UNDECIDED) : Optional.empty();
  }

  private static Optional<Condition> find(AgentStatus status, AgentCondition type) {
    return StatusConditions.find(status.conditions(), type.word());
  }
}
