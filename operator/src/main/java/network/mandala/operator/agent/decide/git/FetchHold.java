package network.mandala.operator.agent.decide.git;

import io.fabric8.kubernetes.api.model.HasMetadata;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import network.mandala.crds.agent.AgentReason;
import network.mandala.operator.agent.decide.observed.ObservedGit;
import network.mandala.operator.agent.decide.release.Releases;
import network.mandala.operator.project.ProjectGate;
import network.mandala.operator.reconcile.Problem;

/**
 * A Git agent that has a release, and whose replaced spec waits for its plan. Its children are left
 * alone, since that spec would change its pods and remove its autoscaler. A failed fetch ends the
 * hold, because a held agent cannot wake or resume. Pure.
 */
public final class FetchHold {
  private FetchHold() {}

  /** False where the agent is left alone for another reason, which also forbids a fetch. */
  public static boolean applies(ObservedGit observed) {
    return observed.spec().source().git() != null
        && observed.status().git() != null
        && ReplacedAgent.lacksPlan(observed.agent())
        && (!hasFailed(observed) || ReplacedAgent.droppedPlan(observed.agent()).isPresent())
        && observed.misread() == null
        && observed.project() instanceof ProjectGate.Open
        && Releases.active(observed.status().releases()).isPresent();
  }

  /** The failure in the status may be that of the spec before. */
  private static boolean hasFailed(ObservedGit observed) {
    var git = observed.status().git();
    return git.failure() != null && GitFetch.of(observed).hash().equals(git.request());
  }

  /** What the plan waits for; empty if the agent is not held. */
  public static Optional<Problem> why(ObservedGit observed, Instant now) {
    return applies(observed)
        ? GitFetch.problem(observed, now)
            .or(() -> Optional.of(new Problem(AgentReason.FETCHING, "Waiting for the next fetch.")))
        : Optional.empty();
  }

  /** The Jobs and credentials of earlier fetches, which nothing prunes while the agent is held. */
  public static List<HasMetadata> leftovers(ObservedGit observed, Instant now) {
    if (!applies(observed)) {
      return List.of();
    }
    var due = GitFetch.due(observed, now).map(GitFetch::jobName).orElse("");
    var ofFetch = Pattern.compile(Pattern.quote(observed.name()) + "-git-[0-9a-f]{10}");
    return Stream.<HasMetadata>concat(observed.jobs().stream(), observed.secrets().stream())
        .filter(child -> ofFetch.matcher(child.getMetadata().getName()).matches())
        .filter(child -> child.hasOwnerReferenceFor(observed.agent()))
        .filter(child -> !child.getMetadata().getName().equals(due) && !child.isMarkedForDeletion())
        .toList();
  }
}
