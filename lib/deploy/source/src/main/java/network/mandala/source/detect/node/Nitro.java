package network.mandala.source.detect.node;

import java.util.Optional;

/** Nuxt and the other frameworks whose server is built by Nitro. */
final class Nitro {
  private static final String SERVER = "node .output/server/index.mjs";

  private Nitro() {}

  static Optional<Production> of(Project project) {
    var json = project.json();
    if (json.dependsOn("nuxt", "nuxt3", "nuxt-edge")) {
      return Optional.of(nuxt(project).with("HOST", "0.0.0.0"));
    }
    if (json.dependsOn("@analogjs/platform")) {
      return server("node dist/analog/server/index.mjs", "vite build");
    }
    boolean onNitro =
        json.dependsOn("nitro", "nitropack", "vinxi", "@tanstack/nitro-v2-vite-plugin")
            || project.configuration("vite.config", "app.config").contains("nitro");
    if (json.dependsOn("@tanstack/react-start", "@tanstack/solid-start", "@tanstack/start")) {
      return server(
          onNitro ? SERVER : "srvx --prod -s ../client dist/server/server.js",
          json.dependsOn("vinxi") ? "vinxi build" : "vite build");
    }
    if (json.dependsOn("@solidjs/start")) {
      return server(SERVER, json.dependsOn("vinxi") ? "vinxi build" : "vite build");
    }
    if (json.dependsOn("nitro", "nitropack")) {
      return server(SERVER, json.dependsOn("vite") ? "vite build" : "nitro build");
    }
    return Optional.empty();
  }

  private static Optional<Production> server(String command, String build) {
    return Optional.of(Production.server(command, PackageJson.NAME, build).with("HOST", "0.0.0.0"));
  }

  private static Production nuxt(Project project) {
    String version = project.json().version("nuxt");
    boolean second = version.matches("\\D*2(\\..*)?") || project.json().dependsOn("nuxt-edge");
    String from = project.configurationSource("nuxt.config");
    boolean pages =
        new Scripts(project).withCalled("npm run build").contains(" generate")
            || project.json().script("build").isEmpty()
                && project.json().script("generate").isPresent()
            || SourceText.value(project.configuration("nuxt.config"), "target")
                .filter("static"::equals)
                .isPresent();
    if (pages) {
      return Production.pages(second ? "dist" : ".output/public", false, from, "nuxt generate")
          .inPlaceOf("nux[ti] start.*");
    }
    return second
        ? Production.server("nuxt start", PackageJson.NAME, "nuxt build")
        : Production.server(SERVER, PackageJson.NAME, "nuxt build").inPlaceOf("nux[ti] start.*");
  }
}
