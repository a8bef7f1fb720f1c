package network.mandala.operator.agent.decide.release;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.stream.Stream;
import network.mandala.crds.agent.ResolvedTags;
import network.mandala.http.Json;
import network.mandala.operator.agent.decide.observed.Observed;
import network.mandala.operator.reconcile.Hashes;
import network.mandala.operator.registry.TagAnswer;

/**
 * The digests of a spec's tags while its release waits. They are kept in the status, so that the
 * release stays the same however long it waits, and wherever its tags move meanwhile. Pure.
 */
public final class WaitingTags {
  /** A change of these makes no new release. */
  private static final List<String> OUTSIDE_RELEASES =
      List.of(
          "scaling",
          "suspend",
          "release",
          "access",
          "visibility",
          "openPaths",
          "price",
          "domains",
          "sharedDomains",
          "egress");

  private WaitingTags() {}

  /** The image with its digest; empty until the registry has answered. The answer may be null. */
  static Optional<String> find(Observed observed, String image, TagAnswer answer) {
    return Stream.ofNullable(observed.status().resolvedTags())
        .filter(kept -> kept.request().equals(request(observed)))
        .flatMap(kept -> kept.images().stream())
        .filter(known -> known.startsWith(image + "@"))
        .findFirst()
        .or(
            () ->
                Optional.ofNullable(answer)
                    .filter(TagAnswer::isFound)
                    .map(found -> image + "@" + found.digest()));
  }

  /** Empty if the spec has no tag whose digest is known. */
  public static Optional<ResolvedTags> of(Observed observed) {
    var spec = observed.spec();
    var images = new TreeSet<String>();
    Optional.ofNullable(spec.source().image())
        .flatMap(image -> find(observed, image, observed.tag()))
        .ifPresent(images::add);
    Optional.ofNullable(spec.frontend())
        .map(frontend -> frontend.image())
        .flatMap(image -> find(observed, image, observed.frontend().tag()))
        .ifPresent(images::add);
    return images.isEmpty()
        ? Optional.empty()
        : Optional.of(new ResolvedTags(request(observed), List.copyOf(images)));
  }

  /** Without the registry's host, which a restore of the installation may change. */
  private static String request(Observed observed) {
    return Hashes.hex(
        Json.PLAIN
            .<ObjectNode>valueToTree(observed.spec())
            .remove(OUTSIDE_RELEASES)
            .toString()
            .replace(observed.settings().registryHost(), ""),
        16);
  }
}
