package network.mandala.source.detect.node;

import java.util.Optional;

/** Astro: pages, or a server with the adapter for Node.js. */
final class Astro {
  private Astro() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("astro")) {
      return Optional.empty();
    }
    String text = project.configuration("astro.config");
    String from = project.configurationSource("astro.config");
    String folder = SourceText.folder(text, "outDir").map(SourceText::normalize).orElse("dist");
    if (text.contains("@astrojs/node")) {
      return Optional.of(
          Production.server("node ./" + folder + "/server/entry.mjs", from, "astro build")
              .with("HOST", "0.0.0.0"));
    }
    return Adapters.unusable(text, from, "@astrojs/", "@astrojs/node")
        .or(() -> Optional.of(Production.pages(folder, false, from, "astro build")));
  }
}
