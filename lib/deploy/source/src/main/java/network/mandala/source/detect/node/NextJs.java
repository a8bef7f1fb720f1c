package network.mandala.source.detect.node;

import java.util.Optional;

/** Next.js: a server, a server with all that it needs in one folder, or pages. */
final class NextJs {
  private static final String BUILD = "next build";
  private static final String ITS_SERVER = "next start.*";

  private NextJs() {}

  static Optional<Production> of(Project project) {
    if (!project.json().dependsOn("next")) {
      return Optional.empty();
    }
    String configuration = project.configuration("next.config");
    String from = project.configurationSource("next.config");
    String made = SourceText.value(configuration, "distDir").map(SourceText::normalize).orElse("");
    var production =
        switch (SourceText.value(configuration, "output").orElse("")) {
          case "export" ->
              Production.pages(made.isEmpty() ? "out" : made, false, from, BUILD)
                  .inPlaceOf(ITS_SERVER);
          case "standalone" -> standalone(made.isEmpty() ? ".next" : made, from);
          default -> Production.server("next start", PackageJson.NAME, BUILD);
        };
    // A pod has its own name in this variable, and the server would listen there alone.
    return Optional.of(production.with("HOSTNAME", "0.0.0.0"));
  }

  private static Production standalone(String made, String from) {
    String folder = made + "/standalone";
    return Production.server("node " + folder + "/server.js", from, BUILD)
        .finishedBy(
            "mkdir -p %1$s/%2$s && cp -R %2$s/static %1$s/%2$s/".formatted(folder, made),
            "if [ -d public ]; then cp -R public %s/; fi".formatted(folder))
        .inPlaceOf(ITS_SERVER);
  }
}
