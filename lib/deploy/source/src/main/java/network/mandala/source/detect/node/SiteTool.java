package network.mandala.source.detect.node;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Tools whose output is pages for a web server. The first that fits is the one. */
enum SiteTool {
  DOCUSAURUS("@docusaurus/core", "docusaurus build", "build", false, "docusaurus.config", ""),
  GATSBY("gatsby", "gatsby build", "public", false, "gatsby-config", ""),
  REACT_SCRIPTS("react-scripts", "react-scripts build", "build", true, "", ""),
  VUE_CLI("@vue/cli-service", "vue-cli-service build", "dist", true, "vue.config", "outputDir"),
  EMBER("ember-cli", "ember build --environment=production", "dist", true, "ember-cli-build", ""),
  PREACT("preact-cli", "preact build", "build", true, "preact.config", ""),
  HEXO("hexo", "hexo generate", "public", false, "", ""),
  ELEVENTY("@11ty/eleventy", "eleventy", "_site", false, ".eleventy", "output"),
  STENCIL("@stencil/core", "stencil build", "www", true, "", ""),
  BRUNCH("brunch", "brunch build --production", "public", true, "", ""),
  UMI("umi", "umi build", "dist", true, "", ""),
  UMI_MAX("@umijs/max", "max build", "dist", true, "", ""),
  SANITY("sanity", "sanity build", "dist", true, "", ""),
  SLIDEV("@slidev/cli", "slidev build", "dist", true, "", ""),
  RSBUILD("@rsbuild/core", "rsbuild build", "dist", true, "rsbuild.config", "root"),
  VITE("vite", "vite build", "dist", true, "vite.config", "outDir"),
  PARCEL("parcel", "parcel build", "dist", true, "", ""),
  PARCEL_1("parcel-bundler", "parcel build", "dist", true, "", ""),
  WEBPACK("webpack", "webpack --mode production", "dist", true, "webpack.config", "path"),
  STORYBOOK("storybook", "storybook build", "storybook-static", false, "", "");

  private static final List<String> OUTPUT_OPTIONS =
      List.of(
          "--outDir", "--out-dir", "--dist-dir", "--output", "--output-path", "--dest", "--out");

  private final String dependency;
  private final String build;
  private final String directory;
  private final boolean singlePage;
  private final String configuration;
  private final String field;

  SiteTool(
      String dependency,
      String build,
      String directory,
      boolean singlePage,
      String configuration,
      String field) {
    this.dependency = dependency;
    this.build = build;
    this.directory = directory;
    this.singlePage = singlePage;
    this.configuration = configuration;
    this.field = field;
  }

  static Optional<Production> of(Project project) {
    return Stream.of(values())
        .filter(tool -> project.json().dependsOn(tool.dependency))
        .findFirst()
        .map(tool -> tool.pages(project));
  }

  private Production pages(Project project) {
    String script = new Scripts(project).withCalled("npm run build");
    var named =
        CommandLine.parts(script.replace("\n", " && ")).stream()
            .flatMap(part -> part.option(OUTPUT_OPTIONS.toArray(String[]::new)).stream())
            .findFirst();
    if (named.isPresent()) {
      return Production.pages(
          SourceText.normalize(named.get()), singlePage, PackageJson.NAME, build);
    }
    String text = configuration.isEmpty() ? "" : project.configuration(configuration);
    String from =
        configuration.isEmpty() ? PackageJson.NAME : project.configurationSource(configuration);
    String root = this == VITE ? SourceText.folder(text, "root").orElse("") : "";
    String output = field.isEmpty() ? directory : SourceText.folder(text, field).orElse(directory);
    boolean absolute = text.matches("(?s).*\\b" + field + "\\s*:\\s*(path\\.)?(resolve|join)\\(.*");
    return Production.pages(
        SourceText.normalize(absolute ? output : root + "/" + output), singlePage, from, build);
  }
}
