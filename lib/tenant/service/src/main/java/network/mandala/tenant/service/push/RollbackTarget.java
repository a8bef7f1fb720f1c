package network.mandala.tenant.service.push;

import java.util.List;
import java.util.stream.Collectors;
import network.mandala.agent.release.ReleaseNames;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.crds.project.Namespaces;
import network.mandala.tenant.api.error.ErrorCode;
import network.mandala.tenant.api.error.TenantError;

/** Which release a rollback means. Pure. */
public final class RollbackTarget {
  /** The word for "no longer held at an earlier one". */
  public static final String NEWEST = "newest";

  private RollbackTarget() {}

  /**
   * @param to null: the last one that served before the one that serves
   */
  public static String of(Agent agent, String to) {
    List<Release> releases = agent.getStatus() == null ? List.of() : agent.getStatus().releases();
    if (NEWEST.equals(to)) {
      return to;
    }
    if (to != null) {
      return ReleaseNames.find(agent, to)
          .map(Release::id)
          .orElseThrow(
              () ->
                  new TenantError(
                      ErrorCode.CONFLICT,
                      "there is no release %.63s of agent %s; there are: %s. For an older one, push its source again"
                          .formatted(to, agent.getMetadata().getName(), ids(releases))));
    }
    boolean older = false;
    for (Release release : releases) {
      if (older
          && release.state() == ReleaseState.SUPERSEDED
          && !Boolean.TRUE.equals(release.neverServed())) {
        return release.id();
      }
      older |= release.id().equals(agent.getStatus().release());
    }
    if (older
        && agent.getSpec().release() == null
        && !releases.getFirst().id().equals(agent.getStatus().release())) {
      // The second release has failed, and the first still serves.
      return agent.getStatus().release();
    }
    throw new TenantError(
        ErrorCode.CONFLICT,
        "there is no release before the one that serves: see 'mandala agent releases %s --project %s', and name one with --to"
            .formatted(
                agent.getMetadata().getName(),
                Namespaces.projectOf(agent.getMetadata().getNamespace()).orElse("")));
  }

  private static String ids(List<Release> releases) {
    return releases.isEmpty()
        ? "none"
        : releases.stream().map(ReleaseNames::describe).collect(Collectors.joining(", "));
  }
}
