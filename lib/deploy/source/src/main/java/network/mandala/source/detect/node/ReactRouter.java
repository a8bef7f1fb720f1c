package network.mandala.source.detect.node;

import java.util.Optional;

/** React Router as a framework, and Remix, from which it comes. */
final class ReactRouter {
  private ReactRouter() {}

  static Optional<Production> of(Project project) {
    var json = project.json();
    if (json.dependsOn("@react-router/dev")) {
      return Optional.of(
          production(project, "react-router.config", "react-router-serve", "react-router build"));
    }
    if (!json.dependsOn("@remix-run/dev")) {
      return Optional.empty();
    }
    if (project.configurationFile("vite.config").isPresent()) {
      return Optional.of(production(project, "vite.config", "remix-serve", "remix vite:build"));
    }
    return Optional.of(
        Production.server("remix-serve build/index.js", PackageJson.NAME, "remix build")
            .with("HOST", "0.0.0.0"));
  }

  private static Production production(
      Project project, String configuration, String server, String build) {
    String text = project.configuration(configuration);
    String from = project.configurationSource(configuration);
    String folder =
        SourceText.folder(text, "buildDirectory").map(SourceText::normalize).orElse("build");
    return SourceText.isFalse(text, "ssr")
        ? Production.pages(folder + "/client", true, from, build).inPlaceOf(server + ".*")
        : Production.server(server + " ./" + folder + "/server/index.js", PackageJson.NAME, build)
            .with("HOST", "0.0.0.0");
  }
}
