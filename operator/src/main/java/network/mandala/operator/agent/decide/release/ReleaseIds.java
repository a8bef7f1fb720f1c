package network.mandala.operator.agent.decide.release;

import java.util.Comparator;
import network.mandala.crds.agent.Release;
import network.mandala.operator.agent.decide.observed.Observed;

/**
 * Names a release. A restore into another registry changes the hosts in recorded releases, and so
 * their hashes. They keep their IDs, so that no release command runs again and no tag is resolved
 * again.
 */
final class ReleaseIds {
  private ReleaseIds() {}

  static String of(Observed observed, ReleaseContent content) {
    return identify(observed, content, "", "").id();
  }

  /**
   * The recorded release with this content, the newest if they differ in rotations; or a new one.
   */
  static Target identify(
      Observed observed, ReleaseContent content, String source, String buildKey) {
    var listed = observed.status().releases().stream().map(Release::id).toList();
    var hash = content.withoutRotations().id();
    if (listed.contains(hash) && content.databases().isEmpty() && content.connections() == null) {
      return new Target(hash, content, source, buildKey);
    }
    return observed.revisions().stream()
        .map(AgentRevision::read)
        .filter(recorded -> recorded.content().withoutRotations().id().equals(hash))
        .min(
            Comparator.comparingInt(
                recorded ->
                    listed.contains(recorded.id()) ? listed.indexOf(recorded.id()) : listed.size()))
        .map(recorded -> new Target(recorded.id(), recorded.content(), source, buildKey))
        .orElseGet(() -> new Target(hash, content, source, buildKey));
  }
}
