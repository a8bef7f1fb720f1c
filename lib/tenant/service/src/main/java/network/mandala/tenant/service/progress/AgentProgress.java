package network.mandala.tenant.service.progress;

import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.kubernetes.api.model.Condition;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import network.mandala.agent.volume.AgentClaim;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.AgentCondition;
import network.mandala.crds.agent.AgentReason;
import network.mandala.crds.agent.AgentSpec;
import network.mandala.crds.condition.StatusConditions;
import network.mandala.http.Json;
import network.mandala.tenant.api.view.AgentChange;

/** Reads from an Agent's status how far a push has come. Pure. */
public final class AgentProgress {
  private static final Set<String> ACCESS_FIELDS =
      Set.of("/access", "/openPaths", "/price", "/egress");
  private static final Set<String> STOPPED =
      Set.of(
          AgentReason.PROJECT_BLOCKED.word(),
          AgentReason.PROJECT_SUSPENDED.word(),
          AgentReason.VOLUME_OVERFULL.word());
  private static final Set<String> DOMAIN_CONDITIONS =
      Set.of(AgentCondition.DOMAINS_VERIFIED.word(), AgentCondition.CERTIFIED.word());

  private AgentProgress() {}

  /** Whether its last rollout has ended. Like the wait of a push, it ignores the domains. */
  public static boolean hasArrived(Agent agent) {
    return of(agent, agent.getMetadata().getGeneration(), DOMAIN_CONDITIONS)
        instanceof Progress.Arrived;
  }

  /**
   * {@code generation} is the Agent's after it was applied; a status that answers an older one says
   * nothing about this push.
   */
  static Progress of(Agent agent, long generation) {
    return of(agent, generation, Set.of());
  }

  /** Arrives only if what was asked for is in effect, and no later change has replaced it. */
  public static Progress of(Agent agent, AgentChange change) {
    var written = change.agent();
    if (agent == null
        || agent.isMarkedForDeletion()
        || !agent.getMetadata().getUid().equals(written.getMetadata().getUid())) {
      return of(null, 0);
    }
    if (!agent.getMetadata().getGeneration().equals(written.getMetadata().getGeneration())) {
      JsonNode asked = Json.PLAIN.valueToTree(written.getSpec());
      JsonNode now = Json.PLAIN.valueToTree(agent.getSpec());
      var replaced =
          change.fields().stream()
              .filter(field -> !asked.at(field).equals(now.at(field)))
              .findFirst();
      if (replaced.isPresent()) {
        return new Progress.Stuck(
            "a later change replaced this one (spec%s): see 'mandala agent releases'"
                .formatted(replaced.get().replace('/', '.')));
      }
    }
    if (isAboutAccessOnly(change)
        && isObserved(agent, written.getMetadata().getGeneration())
        && isStopped(agent)) {
      return new Progress.Arrived();
    }
    var ignored = new HashSet<>(DOMAIN_CONDITIONS);
    if (!change.fields().contains("/source/git/url")) {
      ignored.add(AgentCondition.FETCHED.word());
    }
    var progress = ofChange(agent, written.getMetadata().getGeneration(), ignored);
    var earlier =
        whyNotReady(written)
            .filter(
                why ->
                    why.contains("is still serving")
                        && change.fields().stream()
                            .noneMatch(field -> field.startsWith("/source")));
    if (progress instanceof Progress.Stuck(var why)
        && why.startsWith(AgentReason.BUILD_FAILED.word())) {
      progress = new Progress.Stuck(why + buildVariablesHint(agent.getSpec(), why));
    }
    return progress instanceof Progress.Stuck stuck && earlier.isPresent()
        ? new Progress.Stuck(
            "%s\nThe change is saved, but the last push had failed. Push again, or keep what serves: mandala agent rollback %s --to %s"
                .formatted(
                    stuck.message(), agent.getMetadata().getName(), written.getStatus().release()))
        : progress;
  }

  private static boolean isAboutAccessOnly(AgentChange change) {
    return !change.fields().isEmpty() && ACCESS_FIELDS.containsAll(change.fields());
  }

  /** It serves nobody now, and has its new access when it starts again. */
  private static boolean isStopped(Agent agent) {
    return StatusConditions.find(agent.getStatus().conditions(), "Ready")
        .filter(ready -> STOPPED.contains(ready.getReason()))
        .isPresent();
  }

  /** After a change of settings, which may stop the agent and does not depend on its domains. */
  private static Progress ofChange(Agent agent, long generation, Set<String> ignored) {
    if (agent == null || !isObserved(agent, generation)) {
      return of(agent, generation);
    }
    int pods = Objects.requireNonNullElse(agent.getStatus().replicas(), 0);
    var fixed = agent.getSpec().scaling().replicas();
    if (agent.getSpec().suspend() || Objects.equals(fixed, 0)) {
      return pods == 0 ? new Progress.Arrived() : new Progress.Underway("stopping the pods");
    }
    var progress = of(agent, generation, ignored);
    boolean scaling =
        fixed != null
            && agent.getSpec().schedule() == null
            && !agent.getSpec().runsOnce()
            && !fixed.equals(agent.getStatus().readyReplicas());
    return progress instanceof Progress.Arrived && scaling
        ? new Progress.Underway("scaling to " + fixed)
        : progress;
  }

  /** Arrives when an imported agent is built, and waits for nothing but its data. */
  public static Progress ofImport(Agent agent) {
    var progress = of(agent, agent.getMetadata().getGeneration(), DOMAIN_CONDITIONS);
    boolean awaitsData =
        isObserved(agent, agent.getMetadata().getGeneration())
            && StatusConditions.find(
                    agent.getStatus().conditions(), AgentCondition.ROLLED_OUT.word())
                .filter(it -> AgentReason.RELEASING.word().equals(it.getReason()))
                .isPresent();
    return progress instanceof Progress.Underway && awaitsData ? new Progress.Arrived() : progress;
  }

  /** Why an agent is not ready, if only its tenant can mend that. */
  public static Optional<String> whyNotReady(Agent agent) {
    return Optional.ofNullable(agent)
        .map(Agent::getStatus)
        .flatMap(status -> StatusConditions.find(status.conditions(), "Ready"))
        .flatMap(AgentProgress::problem);
  }

  /** What a ready agent's status says about its volumes. */
  public static Optional<String> volumeNote(Agent agent) {
    return Optional.ofNullable(agent.getStatus())
        .flatMap(status -> StatusConditions.find(status.conditions(), "Ready"))
        .map(Condition::getMessage)
        .filter(message -> message.contains(AgentClaim.NOTE))
        .map(message -> message.substring(message.indexOf(AgentClaim.NOTE)).strip());
  }

  private static Optional<String> problem(Condition condition) {
    return "False".equals(condition.getStatus()) && AgentReason.needsTenant(condition.getReason())
        ? Optional.of(
            condition.getReason()
                + ": "
                + FieldOptions.named(StatusConditions.describe(condition))
                + FieldOptions.hint(StatusConditions.describe(condition)))
        : Optional.empty();
  }

  static boolean isObserved(Agent agent, long generation) {
    var status = agent.getStatus();
    return status != null
        && status.observedGeneration() != null
        && status.observedGeneration() >= generation;
  }

  private static Progress of(Agent agent, long generation, Set<String> ignoredConditions) {
    if (agent == null) {
      return new Progress.Stuck("the agent was deleted during the wait");
    }
    // The operator writes the plan of a repository into the spec.
    if (!isObserved(
        agent,
        agent.getSpec() != null && agent.getSpec().source().git() != null
            ? agent.getMetadata().getGeneration()
            : generation)) {
      return new Progress.Underway("waiting for the operator to see the agent");
    }
    List<Condition> conditions =
        agent.getStatus().conditions().stream()
            .filter(condition -> !ignoredConditions.contains(condition.getType()))
            .toList();
    var fetched =
        StatusConditions.find(conditions, AgentCondition.FETCHED.word())
            .filter(condition -> !"True".equals(condition.getStatus()));
    if (fetched.isPresent()) {
      return problem(fetched.get())
          .<Progress>map(Progress.Stuck::new)
          .orElse(new Progress.Underway(fetched.get().getMessage()));
    }
    // While something is built, what is said of pods is about those of an earlier release.
    var built = StatusConditions.find(conditions, "Built");
    if (built.isPresent() && "Unknown".equals(built.get().getStatus())) {
      return new Progress.Underway(StatusConditions.describe(built.get()));
    }
    var stuck = conditions.stream().flatMap(condition -> problem(condition).stream()).findFirst();
    if (stuck.isPresent()) {
      return new Progress.Stuck(stuck.get());
    }
    // An agent answers, and so is ready, while its pods are being replaced.
    boolean rollingOut =
        StatusConditions.find(conditions, "RolledOut").isPresent()
            && !StatusConditions.isTrue(conditions, "RolledOut");
    if (StatusConditions.isTrue(conditions, "Ready")
        && !rollingOut
        && conditions.stream().noneMatch(condition -> "False".equals(condition.getStatus()))) {
      return new Progress.Arrived();
    }
    return new Progress.Underway(
        StatusConditions.find(conditions, "Ready")
            .map(StatusConditions::describe)
            .orElse("the operator is reconciling the agent"));
  }

  /** Only if a step of the tenant's failed: no variable mends a missing image or a full disk. */
  static String buildVariablesHint(AgentSpec spec, String failure) {
    var hidden =
        Stream.concat(spec.env().keySet().stream(), spec.secretEnv().keySet().stream())
            .filter(name -> spec.build() == null || !spec.build().variables().contains(name))
            .toList();
    var named = hidden.stream().filter(failure::contains).toList();
    return hidden.isEmpty() || !(failure.contains("exit code") || failure.contains("exit status"))
        ? ""
        : "\nBuilds do not get the agent's variables. If this one needs them, add --build-env "
            + (named.isEmpty() ? "NAME" : String.join(" --build-env ", named));
  }
}
