package network.mandala.operator.agent.decide.build;

import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.build.BuildInput;
import network.mandala.operator.reconcile.Problem;

/** What to do about the build. */
public sealed interface BuildStep {

  /** The image is given, or nothing is to be built now. */
  record None() implements BuildStep {}

  /** The image is built. */
  record Done(Target target) implements BuildStep {}

  /**
   * The image exists, and its release may not start yet.
   *
   * @param needsJob whether the release command is to get its Job
   */
  record Releasing(Target target, boolean needsJob, Problem why) implements BuildStep {
    /** The state of the build itself. */
    public BuildStep built() {
      return target.source().isEmpty() ? new None() : new Done(target);
    }
  }

  /** The Job must wait for its namespace. */
  record Unprepared(BuildInput input, Problem why) implements BuildStep {}

  /** The Job must exist. */
  record Underway(BuildInput input, Problem progress) implements BuildStep {}

  /** It failed; the Job stays as long as its log can be read. */
  record Stopped(BuildInput input, Problem why) implements BuildStep {}

  /** The failure may be transient: the Job is deleted and then recreated. */
  record Again(BuildInput input) implements BuildStep {}

  /**
   * An image tag is not resolved yet.
   *
   * @param image as the spec names it
   */
  record Unresolved(String image, Problem why) implements BuildStep {}

  /** The spec names something that cannot be built or run. */
  record Refused(Problem why) implements BuildStep {}
}
