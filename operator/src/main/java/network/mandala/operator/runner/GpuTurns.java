package network.mandala.operator.runner;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodCondition;
import io.fabric8.kubernetes.api.model.Quantity;
import io.fabric8.kubernetes.api.model.ResourceQuota;
import java.time.Duration;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.IntUnaryOperator;
import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.crds.format.Formats;
import network.mandala.crds.runner.Runner;
import network.mandala.crds.runner.RunnerActivity;
import network.mandala.crds.runner.RunnerCondition;
import network.mandala.crds.runner.RunnerReason;
import network.mandala.crds.runner.RunnerResources;
import network.mandala.crds.runner.SleepPhase;

/**
 * Lets runners that may sleep take turns on GPUs: for each one that waits, one that has had its
 * turn falls asleep early. Every reconcile comes to the same choice. Pure.
 *
 * <p>Preemption would not do, because Kubernetes preempts only pods of a lower priority, and never
 * for a quota.
 *
 * @param members those with the same kind of GPU, the observed runner among them
 */
record GpuTurns(List<Member> members) {
  static final GpuTurns NONE = new GpuTurns(List.of());

  private static final Duration MIN_TURN = Duration.ofSeconds(30);
  private static final Duration MAX_TURN = Duration.ofMinutes(10);

  /** A pod ends, and the scheduler retries the waiting one, within this time. */
  private static final Duration HANDOVER = Duration.ofSeconds(20);

  /** After a missed turn, only a call that comes this much later gets a pod another one. */
  private static final Duration RETRY = Duration.ofMinutes(10);

  /**
   * @param runner has a sleep status
   * @param lastUse the epoch if none was reported
   * @param pods those that hold GPUs, also terminating ones
   * @param unscheduled its pods that have no node
   * @param nodeSelector that of its project
   */
  record Member(
      Runner runner,
      Instant lastUse,
      List<Pod> pods,
      List<Pod> unscheduled,
      Map<String, String> nodeSelector) {
    private SleepPhase phase() {
      return runner.getStatus().sleep().phase();
    }

    private Instant since() {
      return Instant.parse(runner.getStatus().sleep().since());
    }

    private RunnerResources resources() {
      return runner.getSpec().resources();
    }

    private boolean is(Runner other) {
      return isInProjectOf(other)
          && runner.getMetadata().getName().equals(other.getMetadata().getName());
    }

    private boolean isInProjectOf(Runner other) {
      return runner.getMetadata().getNamespace().equals(other.getMetadata().getNamespace());
    }

    /** Its phase may be newer, because it changes with the scheduler's message. */
    private Instant pendingSince() {
      return unscheduled.stream()
          .map(GpuTurns::createdAt)
          .min(Comparator.naturalOrder())
          .orElseGet(this::since);
    }

    /** Its pod may have ended just now, and a quota counts an ended pod for a moment. */
    private boolean mayCountInQuota(Instant now) {
      long timeout = Formats.duration(runner.getSpec().limits().timeout()).toSeconds();
      var drained = since().plusSeconds(Math.min(timeout, RunnerSettings.MAX_DRAIN_SECONDS));
      return !phase().wantsPods() && now.isBefore(drained.plus(HANDOVER));
    }

    /** A pod on a lost node stays past its deadline, and must not hold up the others. */
    private boolean holdsGpus(Instant now) {
      return pods.stream()
          .map(pod -> pod.getMetadata().getDeletionTimestamp())
          .anyMatch(deadline -> deadline == null || now.isBefore(Instant.parse(deadline)));
    }
  }

  /**
   * Whether the runner must wait before it creates a pod: until its own pods have ended, so that it
   * cannot overtake the runner for which it fell asleep, and until the quota has room for it and
   * for those of its project that came first. If the quota has refused its pod, it says so until
   * another runner of the project has GPUs.
   */
  boolean mustQueue(Runner runner, List<ResourceQuota> quotas, Instant now) {
    var self = members.stream().filter(member -> member.is(runner)).findAny();
    if (self.filter(member -> member.holdsGpus(now)).isPresent()) {
      return true;
    }
    var others = members.stream().filter(it -> it.isInProjectOf(runner) && !it.is(runner)).toList();
    var since = self.filter(it -> it.phase() == SleepPhase.QUEUED).map(Member::since).orElse(now);
    int ahead =
        others.stream()
            .filter(
                it -> it.phase() == SleepPhase.QUEUED ? it.since().isBefore(since) : awaitsPod(it))
            .mapToInt(it -> it.resources().gpu())
            .sum();
    boolean wasRefused = self.filter(it -> it.phase() == SleepPhase.STARTING).isPresent();
    boolean isHandover = ahead > 0 || others.stream().anyMatch(it -> it.mayCountInQuota(now));
    return ((isHandover && !wasRefused) || others.stream().anyMatch(it -> it.holdsGpus(now)))
        && ahead + runner.getSpec().resources().gpu() > freeQuota(runner, quotas, used -> used);
  }

  /** The quota does not count it yet. */
  private static boolean awaitsPod(Member member) {
    var pods = member.runner().getStatus().replicas();
    return member.phase() == SleepPhase.STARTING
        && (pods == null || pods == 0)
        && !isFailing(member.runner());
  }

  /**
   * @param counted turns the GPUs that a quota reports as used into those to subtract
   */
  private static int freeQuota(
      Runner runner, List<ResourceQuota> quotas, IntUnaryOperator counted) {
    var name = "requests." + Gpus.resourceOf(runner.getSpec().resources());
    return quotas.stream()
        .map(quota -> quota.getStatus())
        .filter(
            it -> it != null && it.getHard().containsKey(name) && it.getUsed().containsKey(name))
        .map(
            it ->
                it.getHard().get(name).getNumericalAmount().intValue()
                    - counted.applyAsInt(it.getUsed().get(name).getNumericalAmount().intValue()))
        .min(Comparator.naturalOrder())
        .orElse(Integer.MAX_VALUE);
  }

  /** Whether another member has GPUs that this runner's pending pod could use. */
  boolean offersNodeTo(Runner runner, Instant now) {
    return members.stream()
        .filter(waiter -> waiter.is(runner))
        .filter(
            waiter ->
                findMissedTurn(waiter).map(it -> now.isBefore(it.plus(HANDOVER))).orElse(true))
        .anyMatch(
            waiter ->
                members.stream()
                    .anyMatch(it -> !it.is(runner) && !it.pods().isEmpty() && suits(it, waiter)));
  }

  boolean mustYield(Runner runner, List<ResourceQuota> quotas, Instant now) {
    return members.stream()
        .filter(waiter -> !mayFitSoon(waiter, quotas, now))
        .flatMap(waiter -> findYielder(waiter, now).stream())
        .anyMatch(yielder -> yielder.is(runner));
  }

  /** A quota counts an ended pod for a moment. If that lasts, another workload has the GPUs. */
  private boolean mayFitSoon(Member waiter, List<ResourceQuota> quotas, Instant now) {
    int held =
        members.stream()
            .filter(it -> it.isInProjectOf(waiter.runner()))
            .mapToInt(it -> it.pods().size() * it.resources().gpu())
            .sum();
    return waiter.phase() == SleepPhase.QUEUED
        && now.isBefore(waiter.since().plus(HANDOVER))
        && waiter.resources().gpu() <= freeQuota(waiter.runner(), quotas, _ -> held);
  }

  /** The runner that must now fall asleep for this one. */
  Optional<Runner> findYielder(Runner runner, Instant now) {
    return members.stream()
        .filter(member -> member.is(runner))
        .findAny()
        .flatMap(waiter -> findYielder(waiter, now))
        .map(Member::runner);
  }

  private Optional<Member> findYielder(Member waiter, Instant now) {
    if (!waiter.phase().waitsForGpu()
        || findMissedTurn(waiter)
            .filter(it -> !waiter.lastUse().isAfter(it.plus(RETRY)))
            .isPresent()) {
      return Optional.empty();
    }
    var useful =
        members.stream()
            .filter(
                it ->
                    waiter.phase() == SleepPhase.QUEUED
                        ? it.isInProjectOf(waiter.runner())
                        : suits(it, waiter))
            .toList();
    return useful.stream().anyMatch(it -> isYielding(it, waiter, now))
        ? Optional.empty()
        : useful.stream()
            .filter(it -> hasHadTurn(it, now))
            .min(
                Comparator.comparing(Member::lastUse)
                    .thenComparing(it -> it.runner().getMetadata().getUid()));
  }

  /**
   * When GPUs that suit a pending pod last went to a younger pod, unless an older one has got some
   * since. Such a pod may fit on no node.
   */
  private Optional<Instant> findMissedTurn(Member waiter) {
    if (waiter.phase() != SleepPhase.PENDING) {
      return Optional.empty();
    }
    var since = waiter.pendingSince();
    var pods =
        members.stream()
            .filter(it -> !it.is(waiter.runner()) && suits(it, waiter))
            .flatMap(it -> it.pods().stream())
            .toList();
    return pods.stream()
        .filter(pod -> createdAt(pod).isAfter(since))
        .map(GpuTurns::scheduledAt)
        .max(Comparator.naturalOrder())
        .filter(missed -> pods.stream().noneMatch(pod -> scheduledAt(pod).isAfter(missed)));
  }

  /** Whether the waiter could use the holder's GPUs. One that names no GPU memory may have any. */
  private static boolean suits(Member holder, Member waiter) {
    var has = holder.resources();
    var needs = waiter.resources();
    return holder.nodeSelector().equals(waiter.nodeSelector())
        && has.gpu() >= needs.gpu()
        && (has.gpuMemory() == null
            || needs.gpuMemory() == null
            || Quantity.parse(has.gpuMemory()).compareTo(Quantity.parse(needs.gpuMemory())) >= 0);
  }

  private static boolean isYielding(Member member, Member waiter, Instant now) {
    boolean justFellAsleep =
        member.phase() == SleepPhase.ASLEEP
            && member.since().isAfter(waiter.since())
            && now.isBefore(member.since().plus(HANDOVER));
    return justFellAsleep || (!member.phase().wantsPods() && member.holdsGpus(now));
  }

  private static boolean hasHadTurn(Member holder, Instant now) {
    return !holder.pods().isEmpty()
        && (holder.phase() == SleepPhase.AWAKE
            ? cutsNoCall(holder, now)
            : holder.phase() == SleepPhase.STARTING && isFailing(holder.runner()))
        && !now.isBefore(holder.since().plus(turn(holder)));
  }

  /** A terminating pod finishes its calls, unless they may take longer than it can drain. */
  private static boolean cutsNoCall(Member holder, Instant now) {
    var spec = holder.runner().getSpec();
    var reports = RunnerActivity.reportInterval(RunnerActivity.idleTimeout(spec).orElseThrow());
    return Formats.duration(spec.limits().timeout()).toSeconds() <= RunnerSettings.MAX_DRAIN_SECONDS
        || now.isAfter(holder.lastUse().plus(reports.multipliedBy(2)));
  }

  /** Not while pods of an earlier release serve, because it does not sleep then. */
  private static boolean isFailing(Runner runner) {
    return Objects.requireNonNullElse(runner.getStatus().readyReplicas(), 0) == 0
        && StatusConditions.find(runner.getStatus().conditions(), RunnerCondition.READY.word())
            .flatMap(ready -> ConditionReason.parse(RunnerReason.class, ready.getReason()))
            .filter(reason -> reason.actor() != Actor.NOBODY)
            .isPresent();
  }

  /** A turn lasts as long as its start took, so that a GPU serves at least half of the time. */
  private static Duration turn(Member holder) {
    long start =
        Duration.between(scheduledAt(holder.pods().getFirst()), holder.since()).toSeconds();
    return Duration.ofSeconds(Math.clamp(start, MIN_TURN.toSeconds(), MAX_TURN.toSeconds()));
  }

  private static Instant createdAt(Pod pod) {
    return Instant.parse(pod.getMetadata().getCreationTimestamp());
  }

  private static Instant scheduledAt(Pod pod) {
    return pod.getStatus().getConditions().stream()
        .filter(it -> "PodScheduled".equals(it.getType()) && it.getLastTransitionTime() != null)
        .map(PodCondition::getLastTransitionTime)
        .map(Instant::parse)
        .findAny()
        .orElseGet(() -> createdAt(pod));
  }
}
