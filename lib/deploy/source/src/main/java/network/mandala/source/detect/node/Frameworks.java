package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** All that is known of frameworks. The first that fits is the one: many are built on Vite. */
final class Frameworks {
  private static final List<Function<Project, Optional<Production>>> ALL =
      List.of(
          Nx::of,
          NextJs::of,
          Nitro::of,
          ReactRouter::of,
          Astro::of,
          SvelteKit::of,
          Qwik::of,
          Nest::of,
          Adonis::of,
          Angular::of,
          VitePress::of,
          Expo::of,
          CloudflareWorker::of,
          SiteTool::of,
          LangGraphServer::of);

  private Frameworks() {}

  static Optional<Production> of(Project project) {
    return ALL.stream().flatMap(known -> known.apply(project).stream()).findFirst();
  }
}
