package network.mandala.operator.agent.decide.plan;

import java.util.List;
import java.util.Optional;
import network.mandala.agent.application.ImportRecord;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseCommandState;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.operator.agent.decide.data.ReleaseCommands;
import network.mandala.operator.agent.decide.observed.LiveDeployment;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.AgentRevision;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.agent.decide.release.Target;

/** Chooses among the releases that have a revision. Pure. */
final class RecordedReleases {
  private RecordedReleases() {}

  static Optional<Target> find(Observed observed, String release) {
    return observed.revisions().stream()
        .map(AgentRevision::read)
        .filter(target -> target.id().equals(release))
        .findFirst();
  }

  /**
   * The release that the Deployment or the schedule runs; without one, the one that ran last. An
   * import ends all releases, because their code may not fit the data that it loads.
   */
  static Optional<Target> current(Observed observed) {
    if (ImportRecord.isLoading(observed.agent())) {
      return Optional.empty();
    }
    var running =
        find(
            observed,
            observed.deployment() == null
                ? observed.scheduledRelease()
                : LiveDeployment.releaseOf(observed.deployment()));
    return running
        .or(
            () ->
                Releases.active(observed.status().releases())
                    .flatMap(release -> find(observed, release.id())))
        .or(
            () ->
                observed.status().releases().stream()
                    .filter(release -> release.state() != ReleaseState.FAILED)
                    .flatMap(release -> find(observed, release.id()).stream())
                    .findFirst());
  }

  /** The last good release, if this one has failed. */
  static Optional<Target> fallback(Observed observed, Target target, List<Release> releases) {
    return Releases.find(releases, target.id())
        .filter(release -> release.state() == ReleaseState.FAILED)
        .flatMap(_ -> Releases.active(releases))
        .flatMap(good -> find(observed, good.id()));
  }

  /** A command that runs or has succeeded has passed the balance check, so its release follows. */
  static boolean isNew(Observed observed, Target target) {
    return find(observed, target.id()).isEmpty()
        || (isAtItsCommand(observed, target)
            && ReleaseCommands.known(observed).stream()
                .filter(run -> run.release().equals(target.id()))
                .limit(1)
                .allMatch(run -> run.state() == ReleaseCommandState.FAILED));
  }

  /** It has a revision since its release command was started, and has not passed it. */
  static boolean isAtItsCommand(Observed observed, Target target) {
    return ReleaseCommands.hasCommand(target.content())
        && Releases.find(observed.status().releases(), target.id()).isEmpty();
  }
}
