package network.mandala.source.detect.node;

import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** Frameworks whose adapter decides what they build. */
final class Adapters {
  private static final Map<String, String> HOSTS =
      Map.of("vercel", "Vercel", "netlify", "Netlify", "cloudflare", "Cloudflare");
  private static final String SVELTE_BUILD = "vite build";
  private static final String SVELTE_ADAPTER = "adapter-node";
  private static final Pattern QWIK_ENTRY =
      Pattern.compile("src/(entry\\.(?:node-server|express|fastify))\\.tsx?");
  private static final String QWIK_BUILD = "qwik build";

  private Adapters() {}

  /**
   * The plan of a program whose configuration names the adapter of a certain host; empty: it does
   * not.
   *
   * @param prefix of the names of the adapters
   * @param adapter the one that makes a server for any machine
   */
  private static Optional<Production> unusable(
      String configuration, String file, String prefix, String adapter) {
    return HOSTS.entrySet().stream()
        .filter(host -> configuration.contains(prefix + host.getKey()))
        .findFirst()
        .map(
            host ->
                Production.unusable(
                    "%s builds for %s, and nothing can start that here. Use the adapter %s instead."
                        .formatted(file, host.getValue(), adapter)));
  }

  /** Astro: pages, or a server with the adapter for Node.js. */
  static Optional<Production> astro(Project project) {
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
    return unusable(text, from, "@astrojs/", "@astrojs/node")
        .or(() -> Optional.of(Production.pages(folder, false, from, "astro build")));
  }

  /** SvelteKit, whose adapter decides what it builds. */
  static Optional<Production> svelteKit(Project project) {
    if (!project.json().dependsOn("@sveltejs/kit")) {
      return Optional.empty();
    }
    String text = project.configuration("svelte.config") + project.configuration("vite.config");
    String from = project.configurationSource("svelte.config", "vite.config");
    return text.contains("adapter-static")
        ? Optional.of(pagesOfSvelte(text, from))
        : unusable(text, from, "adapter-", "@sveltejs/" + SVELTE_ADAPTER)
            .or(() -> Optional.of(serverOfSvelte(text, from)));
  }

  private static Production pagesOfSvelte(String text, String from) {
    String folder = SourceText.value(text, "pages").orElse("build");
    var fallback = SourceText.value(text, "fallback").filter(page -> !page.equals("404.html"));
    var pages = Production.pages(folder, fallback.isPresent(), from, SVELTE_BUILD);
    return fallback
        .filter(page -> !page.equals("index.html"))
        .map(
            page ->
                "[ -e %1$s/index.html ] || cp %1$s/%2$s %1$s/index.html".formatted(folder, page))
        .map(pages::finishedBy)
        .orElse(pages);
  }

  private static Production serverOfSvelte(String text, String from) {
    boolean named = text.contains(SVELTE_ADAPTER);
    String folder = named ? SourceText.value(text, "out").orElse("build") : "build";
    var server =
        Production.server("node " + SourceText.normalize(folder), from, SVELTE_BUILD)
            // Forms are refused when it takes the address of the page for another one.
            .with("PROTOCOL_HEADER", "x-forwarded-proto");
    // The automatic adapter looks for variables of known hosts: this one wants a plain server.
    return named ? server : server.withBuild("GCP_BUILDPACKS", "1");
  }

  /** Qwik with its router, whose adapter decides what it builds. */
  static Optional<Production> qwik(Project project) {
    if (!project.json().dependsOn("@builder.io/qwik-city", "@qwik.dev/router")) {
      return Optional.empty();
    }
    var server =
        project.files().paths().stream()
            .map(QWIK_ENTRY::matcher)
            .filter(found -> found.matches())
            .findFirst()
            .map(
                found ->
                    Production.server("node server/" + found.group(1), found.group(), QWIK_BUILD));
    return server.or(
        () ->
            Optional.of(
                project.configurationFile("adapters/static/vite.config").isPresent()
                    ? Production.pages("dist", false, PackageJson.NAME, QWIK_BUILD)
                    : Production.unusable(
                        "Qwik builds neither a server nor pages here: add a server with npm run"
                            + " qwik add node-server.")));
  }
}
