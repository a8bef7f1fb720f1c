package network.mandala.agent.release;

import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Agent;
import network.mandala.crds.agent.Release;

/** People know a release by its number, and resources by its ID. Pure. */
public final class ReleaseNames {

  private ReleaseNames() {}

  /**
   * @param given an ID, or a number with or without its sign
   */
  public static Optional<Release> find(Agent agent, String given) {
    int number = given.matches("#?[0-9]{1,9}") ? Integer.parseInt(given.replace("#", "")) : 0;
    return Stream.ofNullable(agent.getStatus())
        .flatMap(status -> status.releases().stream())
        .filter(
            release ->
                release.id().equals(given)
                    || Objects.equals(release.number(), number)
                    || release.earlierNumbers().contains(number))
        .findFirst();
  }

  /** Such as "#3 (r485fb9e3)"; the ID alone where it has no number. */
  public static String describe(Agent agent, String id) {
    return find(agent, id).map(ReleaseNames::describe).orElse(id);
  }

  public static String describe(Release release) {
    return release.number() == null
        ? release.id()
        : "#%d (%s)".formatted(release.number(), release.id());
  }
}
