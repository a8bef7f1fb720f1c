package network.mandala.operator.agent.decide.release;

import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import network.mandala.crds.agent.Release;
import network.mandala.crds.agent.ReleaseChange;
import network.mandala.crds.agent.ReleaseState;
import network.mandala.webhook.rule.ImageName;

/** Pure functions over {@code status.releases}: newest first, bounded. */
public final class Releases {

  /** How many releases are kept for rollbacks. */
  public static final int KEPT = 10;

  private Releases() {}

  public static Optional<Release> find(List<Release> releases, String id) {
    return releases.stream().filter(release -> release.id().equals(id)).findFirst();
  }

  /** The release that serves, or served last. */
  public static Optional<Release> active(List<Release> releases) {
    return releases.stream().filter(r -> r.state() == ReleaseState.ACTIVE).findFirst();
  }

  /**
   * Adds a release as the newest, with the next number, and drops the oldest. Another attempt at
   * the newest keeps its number, time, author and change.
   *
   * @param releases all {@link #numbered}
   * @param createdBy null if unknown
   * @param change null if unknown
   */
  public static List<Release> record(
      List<Release> releases, Target target, Instant now, String createdBy, ReleaseChange change) {
    var content = target.content();
    var same = find(releases, target.id());
    var repeated = same.filter(known -> known.equals(releases.getFirst()));
    int number = repeated.map(Release::number).orElse(highestNumber(releases) + 1);
    var recorded = new ArrayList<Release>();
    recorded.add(
        new Release(
            target.id(),
            imageKnown(releases, target),
            frontendKnown(releases, target),
            content.configHash(),
            repeated.map(Release::createdAt).orElse(now.truncatedTo(ChronoUnit.SECONDS).toString()),
            ReleaseState.ROLLING_OUT,
            repeated.isPresent() ? repeated.get().createdBy() : createdBy,
            same.map(Release::deployment).orElse(null),
            null,
            same.filter(known -> known.neverServed() == null).isPresent() ? null : Boolean.TRUE,
            null,
            number,
            same.stream()
                .flatMap(
                    known ->
                        Stream.concat(Stream.of(known.number()), known.earlierNumbers().stream()))
                .filter(earlier -> earlier != number)
                .limit(KEPT)
                .toList(),
            repeated.isPresent() ? repeated.get().change() : change));
    releases.stream().filter(release -> !release.id().equals(target.id())).forEach(recorded::add);
    while (recorded.size() > KEPT) {
      recorded.remove(oldestIdle(recorded));
    }
    return List.copyOf(recorded);
  }

  /** Numbers what an earlier operator has recorded, from the oldest on. */
  public static List<Release> numbered(List<Release> releases) {
    var all = new ArrayList<Release>();
    int highest = highestNumber(releases);
    for (var release : releases.reversed()) {
      all.addFirst(release.number() == null ? withNumber(release, ++highest) : release);
    }
    return List.copyOf(all);
  }

  /** Sets a release's state. An active release supersedes the others. */
  public static List<Release> withState(List<Release> releases, String id, ReleaseState state) {
    return releases.stream()
        .map(
            release -> {
              if (release.id().equals(id)) {
                return inState(release, state);
              }
              return state == ReleaseState.ACTIVE && release.state() != ReleaseState.FAILED
                  ? inState(release, ReleaseState.SUPERSEDED)
                  : release;
            })
        .toList();
  }

  /** Fails a release until another attempt is asked for. */
  public static List<Release> withFailure(List<Release> releases, String id, String attempt) {
    return releases.stream()
        .map(
            release ->
                release.id().equals(id) ? inState(release, ReleaseState.FAILED, attempt) : release)
        .toList();
  }

  /** Ends the rollouts that were given up for this release. */
  public static List<Release> withoutOtherRollouts(List<Release> releases, String id) {
    return releases.stream()
        .map(
            release ->
                release.state() == ReleaseState.ROLLING_OUT && !release.id().equals(id)
                    ? inState(release, ReleaseState.SUPERSEDED)
                    : release)
        .toList();
  }

  /** Pins a release's image, unless it already has a digest. */
  public static List<Release> withImage(List<Release> releases, String id, String image) {
    return releases.stream()
        .map(
            release ->
                release.id().equals(id) && !release.image().contains("@")
                    ? new Release(
                        id,
                        image,
                        release.frontendImage(),
                        release.configHash(),
                        release.createdAt(),
                        release.state(),
                        release.createdBy(),
                        release.deployment(),
                        release.commit(),
                        release.neverServed(),
                        release.failedAttempt(),
                        release.number(),
                        release.earlierNumbers(),
                        release.change())
                    : release)
        .toList();
  }

  /** Pins a release's frontend image, unless it already has a digest. */
  public static List<Release> withFrontendImage(List<Release> releases, String id, String image) {
    return releases.stream()
        .map(
            release ->
                release.id().equals(id)
                        && release.frontendImage() != null
                        && !release.frontendImage().contains("@")
                    ? new Release(
                        id,
                        release.image(),
                        image,
                        release.configHash(),
                        release.createdAt(),
                        release.state(),
                        release.createdBy(),
                        release.deployment(),
                        release.commit(),
                        release.neverServed(),
                        release.failedAttempt(),
                        release.number(),
                        release.earlierNumbers(),
                        release.change())
                    : release)
        .toList();
  }

  /** Sets where a release came from. Null keeps what is known. */
  public static List<Release> withOrigin(
      List<Release> releases, String id, String deployment, String commit) {
    return releases.stream()
        .map(
            release ->
                release.id().equals(id)
                    ? new Release(
                        id,
                        release.image(),
                        release.frontendImage(),
                        release.configHash(),
                        release.createdAt(),
                        release.state(),
                        release.createdBy(),
                        deployment == null ? release.deployment() : deployment,
                        commit == null ? release.commit() : commit,
                        release.neverServed(),
                        release.failedAttempt(),
                        release.number(),
                        release.earlierNumbers(),
                        release.change())
                    : release)
        .toList();
  }

  /** Keeps a digest learned in an earlier rollout of the release. */
  private static String imageKnown(List<Release> releases, Target target) {
    var image = target.content().image();
    return find(releases, target.id())
        .map(Release::image)
        .filter(known -> known.startsWith(image + "@"))
        .orElse(image);
  }

  /** Null for a release without a frontend. */
  private static String frontendKnown(List<Release> releases, Target target) {
    var image = target.content().frontendImage();
    return find(releases, target.id())
        .map(Release::frontendImage)
        .filter(known -> ImageName.resolvesTo(image, known))
        .orElse(image.isEmpty() ? null : image);
  }

  private static Release inState(Release release, ReleaseState state) {
    return inState(release, state, null);
  }

  private static Release inState(Release release, ReleaseState state, String failedAttempt) {
    return new Release(
        release.id(),
        release.image(),
        release.frontendImage(),
        release.configHash(),
        release.createdAt(),
        state,
        release.createdBy(),
        release.deployment(),
        release.commit(),
        state == ReleaseState.ACTIVE ? null : release.neverServed(),
        failedAttempt,
        release.number(),
        release.earlierNumbers(),
        release.change());
  }

  private static int highestNumber(List<Release> releases) {
    return releases.stream().map(Release::number).filter(Objects::nonNull).reduce(0, Math::max);
  }

  private static Release withNumber(Release release, int number) {
    return new Release(
        release.id(),
        release.image(),
        release.frontendImage(),
        release.configHash(),
        release.createdAt(),
        release.state(),
        release.createdBy(),
        release.deployment(),
        release.commit(),
        release.neverServed(),
        release.failedAttempt(),
        number,
        release.earlierNumbers(),
        release.change());
  }

  /** The index of the oldest one that does not serve. */
  private static int oldestIdle(List<Release> releases) {
    int last = releases.size() - 1;
    return releases.get(last).state() == ReleaseState.ACTIVE ? last - 1 : last;
  }
}
