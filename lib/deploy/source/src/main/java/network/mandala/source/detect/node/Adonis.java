package network.mandala.source.detect.node;

import java.util.Optional;

/** AdonisJS, which is started in the folder that it builds. */
final class Adonis {
  private Adonis() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("@adonisjs/core")) {
      return Optional.empty();
    }
    String file = project.files().hasFolder("bin") ? "bin/server.js" : "server.js";
    return Optional.of(
        Production.server("cd build && node " + file, PackageJson.NAME, "node ace build")
            .with("HOST", "0.0.0.0")
            .inPlaceOf("node (bin/)?server(\\.js)?"));
  }
}
