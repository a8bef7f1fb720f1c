package network.mandala.operator.agent.release;

import network.mandala.operator.agent.observed.Observed;

/**
 * Names a release. A restore into another registry changes the hosts in recorded releases, and so
 * their hashes. They keep their IDs, so that no release command runs again and no tag is resolved
 * again.
 */
final class ReleaseIds {
  private ReleaseIds() {}

  static String of(Observed observed, ReleaseContent content) {
    var hash = content.id();
    if (Releases.find(observed.status().releases(), hash).isPresent()) {
      return hash;
    }
    return observed.revisions().stream()
        .map(AgentRevision::read)
        .filter(recorded -> recorded.content().id().equals(hash))
        .map(Target::id)
        .findFirst()
        .orElse(hash);
  }
}
