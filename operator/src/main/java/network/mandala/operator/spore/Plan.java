package network.mandala.operator.spore;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import network.mandala.crds.spore.Colour;
import network.mandala.crds.spore.SporeReason;
import network.mandala.crds.spore.SporeState;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;
import network.mandala.operator.reconcile.WorkloadKind;

/** What to do about a spore, decided without I/O. */
sealed interface Plan {

  /** Change nothing. */
  record Leave(Problem why) implements Plan {}

  /**
   * Remove the pods and the route.
   *
   * @param check null if the bundle was not checked
   */
  record Stop(ProjectGate.Open project, SporeState state, Problem why, BundleCheck check)
      implements Plan {}

  /**
   * Run the target sets.
   *
   * @param routed the color that the Service selects
   * @param switchedAt when the Service last changed color; empty if never
   * @param problem what blocks the desired bundle, apart from pod problems; may be null
   */
  record Run(
      ProjectGate.Open project,
      BundleCheck check,
      List<Target> targets,
      Colour routed,
      String switchedAt,
      Problem problem)
      implements Plan {

    public Run {
      targets = List.copyOf(targets);
    }

    /** The set that the Service selects. */
    Target serving() {
      return targets.stream().filter(target -> target.color() == routed).findFirst().orElseThrow();
    }
  }

  static Plan decide(Observed observed, Instant now) {
    return switch (observed.project()) {
      case ProjectGate.Closed closed -> new Leave(closed.why());
      case ProjectGate.Open open ->
          stopped(observed, open)
              .<Plan>map(stop -> stop)
              .orElseGet(() -> new Rollout(observed, open, now).decide());
    };
  }

  private static Optional<Stop> stopped(Observed observed, ProjectGate.Open project) {
    var plan = observed.spec().plan();
    if (observed.spec().suspend() || Integer.valueOf(0).equals(plan.replicas())) {
      return stop(
          project,
          SporeState.STOPPED,
          SporeReason.SUSPENDED,
          observed.spec().suspend()
              ? "spec.suspend is true, so the Spore has no route and no pods. Set it to false to resume."
              : "spec.plan.replicas is 0, so the Spore has no route and no pods. Raise it to resume.");
    }
    if (project.funds().isBlocked()) {
      return stop(
          project,
          SporeState.STOPPED,
          SporeReason.PROJECT_BLOCKED,
          ProjectGate.blocked(WorkloadKind.SPORE, project.name()).message());
    }
    if (project.funds().isSuspended()) {
      return stop(
          project,
          SporeState.STOPPED,
          SporeReason.PROJECT_SUSPENDED,
          project
              .funds()
              .explain(
                  project.name(),
                  "Project %s is suspended for insufficient balance. Top it up to resume this Spore; 'mandala project get %1$s' shows the amount."
                      .formatted(project.name())));
    }
    if (observed.spec().budget().maxInstances() == 0) {
      return stop(
          project,
          SporeState.IDLE,
          SporeReason.BUDGET_EXCEEDED,
          "spec.budget.maxInstances is 0: no instance may run. Raise it.");
    }
    return Optional.empty();
  }

  private static Optional<Stop> stop(
      ProjectGate.Open project, SporeState state, SporeReason reason, String message) {
    return Optional.of(new Stop(project, state, new Problem(reason, message), null));
  }
}
