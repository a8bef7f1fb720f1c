package network.mandala.source.detect.node;

import java.util.Optional;

/** VitePress and VuePress, which build into a hidden folder beside the text. */
final class VitePress {
  private VitePress() {}

  static Optional<Production> of(Project project) {
    if (project.json().dependsOn("vitepress")) {
      return Optional.of(pages(project, "vitepress"));
    }
    return project.json().dependsOn("vuepress", "vuepress-vite", "@vuepress/cli")
        ? Optional.of(pages(project, "vuepress"))
        : Optional.empty();
  }

  private static Production pages(Project project, String tool) {
    String settings = "." + tool + "/";
    String above =
        project.files().paths().stream()
            .filter(path -> path.startsWith(settings) || path.contains("/" + settings))
            .map(path -> path.substring(0, path.indexOf(settings)))
            .findFirst()
            .orElse("");
    String configuration = above + settings + "config";
    String folder =
        SourceText.value(project.configuration(configuration), "outDir")
            .map(changed -> above + changed)
            .orElse(above + settings + "dist");
    String build = tool + " build " + above;
    return Production.pages(
        folder, false, project.configurationSource(configuration), build.strip());
  }
}
