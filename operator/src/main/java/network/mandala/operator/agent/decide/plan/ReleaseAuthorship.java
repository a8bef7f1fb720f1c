package network.mandala.operator.agent.decide.plan;

import java.util.List;
import java.util.Objects;
import network.mandala.crds.agent.ReleaseChange;
import network.mandala.crds.metadata.ResourceAnnotations;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.agent.decide.release.Target;
import network.mandala.operator.reconcile.Labels;

/**
 * Who made a release. One that brings source belongs to whoever pushed that, although others may
 * have changed the agent during its build. Pure.
 *
 * @param author null if unknown, and for a commit
 * @param change null if unknown
 */
record ReleaseAuthorship(String author, ReleaseChange change) {
  private static final int MAX_NAME_LENGTH = 200;
  private static final ReleaseChange ONLY_SOURCE =
      new ReleaseChange(List.of("source"), null, null, null);

  static ReleaseAuthorship of(Observed observed, Target target) {
    var change = ReleaseDifference.of(observed, target).orElse(null);
    if (change != null && ReleaseDifference.comesFromOutside(change)) {
      return new ReleaseAuthorship(null, change);
    }
    var lastWriter = observed.pushedBy();
    var author =
        ReleaseDifference.bringsSource(observed, target) ? authorOfSource(observed) : lastWriter;
    boolean isShared =
        change != null && !change.equals(ONLY_SOURCE) && !Objects.equals(author, lastWriter);
    return new ReleaseAuthorship(author, isShared ? change.withAlsoBy(lastWriter) : change);
  }

  /** An older command line names only the last writer. */
  private static String authorOfSource(Observed observed) {
    var source = observed.spec().source();
    if (source.git() != null || source.commit() != null) {
      return null;
    }
    var words =
        Labels.annotation(observed.agent(), ResourceAnnotations.SOURCE_PUSHED_BY).split(" ", 2);
    return words.length == 2 && words[0].equals(source.artifact())
        ? words[1].substring(0, Math.min(words[1].length(), MAX_NAME_LENGTH))
        : observed.pushedBy();
  }
}
