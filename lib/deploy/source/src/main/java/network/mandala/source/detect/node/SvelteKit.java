package network.mandala.source.detect.node;

import java.util.Optional;

/** SvelteKit, whose adapter decides what it builds. */
final class SvelteKit {
  private static final String BUILD = "vite build";
  private static final String NODE = "adapter-node";

  private SvelteKit() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("@sveltejs/kit")) {
      return Optional.empty();
    }
    String text = project.configuration("svelte.config") + project.configuration("vite.config");
    String from = project.configurationSource("svelte.config", "vite.config");
    return text.contains("adapter-static")
        ? Optional.of(pages(text, from))
        : Adapters.unusable(text, from, "adapter-", "@sveltejs/" + NODE)
            .or(() -> Optional.of(server(text, from)));
  }

  private static Production pages(String text, String from) {
    String folder = SourceText.value(text, "pages").orElse("build");
    var fallback = SourceText.value(text, "fallback").filter(page -> !page.equals("404.html"));
    var pages = Production.pages(folder, fallback.isPresent(), from, BUILD);
    return fallback
        .filter(page -> !page.equals("index.html"))
        .map(
            page ->
                "[ -e %1$s/index.html ] || cp %1$s/%2$s %1$s/index.html".formatted(folder, page))
        .map(pages::finishedBy)
        .orElse(pages);
  }

  private static Production server(String text, String from) {
    boolean named = text.contains(NODE);
    String folder = named ? SourceText.value(text, "out").orElse("build") : "build";
    var server =
        Production.server("node " + SourceText.normalize(folder), from, BUILD)
            // Forms are refused when it takes the address of the page for another one.
            .with("PROTOCOL_HEADER", "x-forwarded-proto");
    // The automatic adapter looks for variables of known hosts: this one wants a plain server.
    return named ? server : server.withBuild("GCP_BUILDPACKS", "1");
  }
}
