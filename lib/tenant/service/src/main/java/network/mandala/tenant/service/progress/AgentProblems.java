package network.mandala.tenant.service.progress;

import io.fabric8.kubernetes.api.model.Condition;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.Crash;
import network.mandala.crds.condition.Actor;
import network.mandala.crds.condition.ConditionReason;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.kubernetes.tenant.ConditionMessage;
import network.mandala.tenant.api.view.AgentProblem;

/** Reads from an Agent's status what is wrong with it, and gives each problem its remedy. Pure. */
public final class AgentProblems {

  /** These repeat what another condition says, if one says it. */
  private static final List<String> SUMMARIES =
      List.of(AgentCondition.READY.word(), AgentCondition.STALLED.word());

  private AgentProblems() {}

  /** Empty until the operator has judged the last change, which may be the remedy. */
  public static List<AgentProblem> of(Agent agent) {
    if (!AgentProgress.isObserved(
        agent, Objects.requireNonNullElse(agent.getMetadata().getGeneration(), 0L))) {
      return List.of();
    }
    var byReason = new LinkedHashMap<String, AgentProblem>();
    agent.getStatus().conditions().stream()
        .filter(condition -> !AgentCondition.CRASHING.word().equals(condition.getType()))
        .sorted(Comparator.comparing(condition -> SUMMARIES.contains(condition.getType())))
        .flatMap(condition -> of(agent, condition).stream())
        .forEach(problem -> byReason.putIfAbsent(problem.reason(), problem));
    var problems = byReason.values();
    // Otherwise the agent is suspended, or is rolling out what may be the remedy.
    boolean isSettled = !problems.isEmpty() || isReady(agent);
    return Stream.concat(
            betweenCrashes(agent).stream()
                .filter(_ -> isSettled)
                .filter(_ -> problems.stream().allMatch(problem -> problem.crashes() == 0)),
            problems.stream())
        .toList();
  }

  /** The problem at which a wait has ended. The agent is null if it was deleted. */
  public static Optional<AgentProblem> behind(Agent agent, String whyStuck) {
    return Stream.ofNullable(agent)
        // The crashes of the serving release come first, and end no wait.
        .flatMap(found -> of(found).reversed().stream())
        .filter(problem -> whyStuck.startsWith(problem.reason() + ":"))
        .findFirst();
  }

  private static Optional<AgentProblem> of(Agent agent, Condition condition) {
    return ConditionReason.parse(AgentReason.class, condition.getReason())
        .filter(reason -> reason.actor() != Actor.NOBODY && reason != AgentReason.SUSPENDED)
        .map(reason -> of(agent, condition, reason));
  }

  private static AgentProblem of(Agent agent, Condition condition, AgentReason reason) {
    var message = ConditionMessage.parse(Objects.toString(condition.getMessage(), ""));
    boolean isAboutProgram =
        !AgentCondition.DATABASES_READY.word().equals(condition.getType())
            && !message.isAboutFrontend();
    var crashes =
        isAboutProgram
                && (reason == AgentReason.CRASH_LOOPING || reason == AgentReason.OUT_OF_MEMORY)
            ? agent.getStatus().crashes()
            : List.<Crash>of();
    return new AgentProblem(
        agent.getMetadata().getName(),
        reason.word(),
        message.cause().isEmpty() ? reason.cause() : message.cause(),
        message.log().isEmpty() ? null : message.log(),
        crashes.isEmpty() ? condition.getLastTransitionTime() : crashes.getLast().at(),
        crashes.size(),
        isAboutProgram ? new Remedies(agent).of(reason) : new Remedies(agent).ofOtherPart(reason));
  }

  private static Optional<AgentProblem> betweenCrashes(Agent agent) {
    var crashes = agent.getStatus().servingCrashes();
    if (crashes.isEmpty()) {
      return Optional.empty();
    }
    var reason =
        crashes.getFirst().ranOutOfMemory() ? AgentReason.OUT_OF_MEMORY : AgentReason.CRASH_LOOPING;
    // Until the agent is ready, the spec's limit may not be the one that ended the serving release.
    boolean isLimitUnknown = reason == AgentReason.OUT_OF_MEMORY && !isReady(agent);
    return Optional.of(
        new AgentProblem(
            agent.getMetadata().getName(),
            reason.word(),
            Crash.summary(crashes),
            null,
            crashes.getLast().at(),
            crashes.size(),
            isLimitUnknown ? new Remedies(agent).showSettings() : new Remedies(agent).of(reason)));
  }

  private static boolean isReady(Agent agent) {
    return StatusConditions.isTrue(agent.getStatus().conditions(), AgentCondition.READY.word());
  }
}
