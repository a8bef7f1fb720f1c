package network.mandala.source.detect.node;

import java.util.Optional;
import java.util.regex.Pattern;

/** Qwik with its router, whose adapter decides what it builds. */
final class Qwik {
  private static final Pattern ENTRY =
      Pattern.compile("src/(entry\\.(?:node-server|express|fastify))\\.tsx?");
  private static final String BUILD = "qwik build";

  private Qwik() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("@builder.io/qwik-city", "@qwik.dev/router")) {
      return Optional.empty();
    }
    var server =
        project.files().paths().stream()
            .map(ENTRY::matcher)
            .filter(found -> found.matches())
            .findFirst()
            .map(found -> Production.server("node server/" + found.group(1), found.group(), BUILD));
    return server.or(
        () ->
            Optional.of(
                project.configurationFile("adapters/static/vite.config").isPresent()
                    ? Production.pages("dist", false, PackageJson.NAME, BUILD)
                    : Production.unusable(
                        "Qwik builds neither a server nor pages here: add a server with npm run"
                            + " qwik add node-server.")));
  }
}
