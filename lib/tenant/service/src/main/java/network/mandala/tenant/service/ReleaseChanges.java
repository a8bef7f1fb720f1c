package network.mandala.tenant.service;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;
import network.mandala.agent.release.ReleaseParts;
import network.mandala.crds.agent.Release;
import network.mandala.tenant.api.view.ReleaseSummary;
import network.mandala.tenant.api.view.ReleaseView;

/** Says how each release differs from the one before. Pure. */
final class ReleaseChanges {

  private ReleaseChanges() {}

  /**
   * @param releases newest first
   * @param content empty if the revision is gone, or cannot be read
   */
  static List<ReleaseView> of(
      List<Release> releases, Function<Release, Optional<JsonNode>> content) {
    var views = new ArrayList<ReleaseView>();
    for (int i = 0; i < releases.size(); i++) {
      var release = releases.get(i);
      var before = releases.get(Math.min(i + 1, releases.size() - 1));
      var changes =
          content
              .apply(release)
              .flatMap(now -> content.apply(before).map(earlier -> differences(now, earlier)))
              .orElseGet(() -> roughly(release, before));
      views.add(
          new ReleaseView(release, changes, ReleaseSummary.of(release, changes).orElse(null)));
    }
    return views;
  }

  private static List<String> differences(JsonNode now, JsonNode before) {
    return ReleaseParts.changed(now, before)
        .flatMap(
            field ->
                field.equals("secretEnv")
                    ? ReleaseParts.changed(now.path(field), before.path(field))
                        .map(name -> "secret " + name)
                    : Stream.of(ReleaseParts.word(field)))
        .distinct()
        .sorted()
        .toList();
  }

  private static List<String> roughly(Release now, Release before) {
    return Stream.of(
            Objects.equals(now.image(), before.image()) ? null : "image",
            Objects.equals(now.configHash(), before.configHash()) ? null : ReleaseParts.OTHER)
        .filter(Objects::nonNull)
        .toList();
  }
}
